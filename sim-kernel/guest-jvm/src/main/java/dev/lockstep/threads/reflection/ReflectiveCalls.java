package dev.lockstep.threads.reflection;

import com.google.common.base.Throwables;
import com.google.common.collect.ObjectArrays;
import dev.lockstep.threads.defined.DefinedClasses;
import dev.lockstep.threads.loader.GuestLoader;
import dev.lockstep.threads.loader.Refusal;
import dev.lockstep.threads.loader.RejectedCalls;
import dev.lockstep.threads.loader.Substitutions;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/**
 * Applies the same substitutes and rejections to reflective calls as to direct calls, and lists members in a
 * deterministic order.
 */
public final class ReflectiveCalls {
    private ReflectiveCalls() {}

    @Replaces(Class.class)
    public static Constructor<?>[] getConstructors(Class<?> type) {
        return sorted(type.getConstructors());
    }

    @Replaces(Class.class)
    public static Constructor<?>[] getDeclaredConstructors(Class<?> type) {
        return sorted(type.getDeclaredConstructors());
    }

    /** Returns the method that a direct call would be redirected to. */
    public static Method methodFor(Method method) throws ReflectiveOperationException {
        Substitutions.Redirect redirect = redirectFor(method);
        if (redirect == null) {
            requireAllowed(method, method.getName(), Type.getMethodDescriptor(method));
            return method;
        }
        Method target = redirect.target();
        return Incarnation.current()
                .loader()
                .loadClass(target.getDeclaringClass().getName())
                .getMethod(target.getName(), target.getParameterTypes());
    }

    /** Returns the arguments for the method that {@link #methodFor} returns. */
    public static @Nullable Object @Nullable [] argumentsFor(
            Method method, @Nullable Object receiver, @Nullable Object @Nullable [] arguments) {
        if (Modifier.isStatic(method.getModifiers()) || redirectFor(method) == null) {
            return arguments;
        }
        return ObjectArrays.concat(receiver, arguments == null ? new Object[0] : arguments);
    }

    /** Returns the constructor that {@code new} would be redirected to. */
    public static Constructor<?> constructorFor(Constructor<?> constructor) throws ReflectiveOperationException {
        String name = Type.getInternalName(constructor.getDeclaringClass());
        String subclass = GuestLoader.currentPath().substitutions().subclassFor(name);
        if (subclass.equals(name)) {
            requireAllowed(constructor, "<init>", Type.getConstructorDescriptor(constructor));
            return constructor;
        }
        return Incarnation.current()
                .loader()
                .loadClass(subclass.replace('/', '.'))
                .getConstructor(constructor.getParameterTypes());
    }

    /** Returns the class on which to call {@code Class.newInstance}. */
    public static Class<?> classFor(Class<?> type) throws ReflectiveOperationException {
        if (type.getModule().isNamed()) {
            for (Constructor<?> constructor : type.getConstructors()) {
                if (constructor.getParameterCount() == 0) {
                    try {
                        return constructorFor(constructor).getDeclaringClass();
                    } catch (InvocationTargetException refused) {
                        Throwables.throwIfUnchecked(Objects.requireNonNull(refused.getCause()));
                        throw refused;
                    }
                }
            }
        }
        return type;
    }

    /** Redirects a method handle that was just looked up, like a direct call to its target. */
    public static MethodHandle handleFor(MethodHandle handle) throws ReflectiveOperationException {
        Executable member;
        try {
            member = MethodHandles.reflectAs(Executable.class, handle);
        } catch (IllegalArgumentException | LinkageError notReflectable) {
            return handle;
        }
        Executable substitute;
        try {
            substitute = member instanceof Method method ? methodFor(method) : constructorFor((Constructor<?>) member);
        } catch (InvocationTargetException refused) {
            MethodHandle throwing = MethodHandles.throwException(handle.type().returnType(), Throwable.class)
                    .bindTo(refused.getCause());
            return MethodHandles.dropArguments(throwing, 0, handle.type().parameterList());
        }
        if (substitute.equals(member)) {
            return handle;
        }
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        return (substitute instanceof Method method
                        ? lookup.unreflect(method)
                        : lookup.unreflectConstructor((Constructor<?>) substitute))
                .asType(handle.type());
    }

    private static Substitutions.@Nullable Redirect redirectFor(Method method) {
        String owner = Type.getInternalName(method.getDeclaringClass());
        return DefinedClasses.isGuest(method.getDeclaringClass()) && !owner.startsWith("org/slf4j/")
                ? null
                : GuestLoader.currentPath()
                        .substitutions()
                        .redirectFor(
                                method.getName(),
                                Type.getMethodDescriptor(method),
                                Modifier.isStatic(method.getModifiers()),
                                owner::equals);
    }

    private static void requireAllowed(Executable member, String name, String descriptor)
            throws InvocationTargetException {
        if (!member.getDeclaringClass().getModule().isNamed()) {
            return;
        }
        String owner = Type.getInternalName(member.getDeclaringClass());
        String rejection = RejectedCalls.describe(owner, name, descriptor);
        if (rejection == null) {
            return;
        }
        Refusal refusal = RejectedCalls.refusalOf(owner, name, descriptor);
        if (refusal == null) {
            throw Incarnation.current().reject(rejection);
        }
        throw new InvocationTargetException(refusal.of(rejection));
    }

    private static <T extends Executable> T[] sorted(T[] members) {
        T[] visible = Arrays.stream(members)
                .filter(member -> !member.getName().startsWith("$"))
                .toArray(length -> Arrays.copyOf(members, length));
        Arrays.sort(visible, Comparator.comparing(Executable::getName).thenComparing(Executable::toString));
        return visible;
    }
}
