package dev.lockstep.threads.reflection;

import dev.lockstep.threads.jdk.IdentityHashes;
import dev.lockstep.threads.scheduler.GuestRuntime;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.VisibleNames;
import dev.lockstep.threads.substitution.JdkCopies;
import dev.lockstep.threads.substitution.Replaces;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** Gives objects the classes, and classes the names, that they have on a real JVM; see {@link Originals}. */
public final class ReflectiveNames {
    private static final Module JAVA_BASE = Object.class.getModule();

    private ReflectiveNames() {}

    @Replaces(Object.class)
    public static Class<?> getClass(Object object) {
        Class<?> type = object.getClass();
        return type.getModule() == JAVA_BASE ? type : Originals.visible(type);
    }

    @Replaces(Class.class)
    public static @Nullable Class<?> getSuperclass(Class<?> type) {
        Class<?> parent = Originals.visible(type).getSuperclass();
        return parent == null ? null : Originals.visible(parent);
    }

    @Replaces(Class.class)
    public static @Nullable Type getGenericSuperclass(Class<?> type) {
        Type parent = Originals.visible(type).getGenericSuperclass();
        return parent instanceof Class<?> raw ? Originals.visible(raw) : parent;
    }

    @Replaces(Method.class)
    public static Class<?> getDeclaringClass(Method method) {
        return Originals.visible(method.getDeclaringClass());
    }

    @Replaces(Class.class)
    public static String getName(Class<?> type) {
        return VisibleNames.namesakeOf(type).getName();
    }

    @Replaces(Class.class)
    public static String getSimpleName(Class<?> type) {
        return VisibleNames.namesakeOf(type).getSimpleName();
    }

    @Replaces(Class.class)
    public static @Nullable String getCanonicalName(Class<?> type) {
        return VisibleNames.namesakeOf(type).getCanonicalName();
    }

    @Replaces(Class.class)
    public static String getTypeName(Class<?> type) {
        return VisibleNames.namesakeOf(type).getTypeName();
    }

    @Replaces(Class.class)
    public static String getPackageName(Class<?> type) {
        return VisibleNames.namesakeOf(type).getPackageName();
    }

    @Replaces(Class.class)
    public static @Nullable Package getPackage(Class<?> type) {
        return VisibleNames.namesakeOf(type).getPackage();
    }

    @Replaces(Class.class)
    public static String descriptorString(Class<?> type) {
        return VisibleNames.namesakeOf(type).descriptorString();
    }

    @Replaces(Class.class)
    public static String toGenericString(Class<?> type) {
        return VisibleNames.namesakeOf(type).toGenericString();
    }

    @Replaces(Class.class)
    public static String toString(Class<?> type) {
        return VisibleNames.namesakeOf(type).toString();
    }

    /** The loader of a substitute such as that of {@code Thread} would load classes without rewriting them. */
    @Replaces(Class.class)
    public static @Nullable ClassLoader getClassLoader(Class<?> type) {
        Class<?> original = VisibleNames.namesakeOf(type);
        // the copies of the JDK's libraries find their classes and providers through their own loader
        return (original != type && JdkCopies.contain(original.getName().replace('.', '/')) ? type : original)
                .getClassLoader();
    }

    @Replaces(Executable.class)
    public static String toGenericString(Executable member) {
        return VisibleNames.withJdkNames(member.toGenericString());
    }

    @Replaces(Field.class)
    public static String toGenericString(Field field) {
        return VisibleNames.withJdkNames(field.toGenericString());
    }

    @Replaces(Class.class)
    public static @Nullable Class<?> getDeclaringClass(Class<?> type) {
        return inGuest(VisibleNames.namesakeOf(type).getDeclaringClass());
    }

    @Replaces(Class.class)
    public static @Nullable Class<?> getEnclosingClass(Class<?> type) {
        return inGuest(VisibleNames.namesakeOf(type).getEnclosingClass());
    }

    private static @Nullable Class<?> inGuest(@Nullable Class<?> type) {
        return type == null || !GuestRuntime.isGuestThread() ? type : Originals.visible(Originals.inGuest(type));
    }

    @Replaces(MethodType.class)
    public static MethodType fromMethodDescriptorString(String descriptor, @Nullable ClassLoader loader) {
        MethodType type = MethodType.fromMethodDescriptorString(
                descriptor, loader == null ? Incarnation.current().loader() : loader);
        return MethodType.methodType(
                Originals.inGuest(type.returnType()),
                type.parameterList().stream().<Class<?>>map(Originals::inGuest).toList());
    }

    /** The exception keeps its message, by which a gap is recognized. */
    @Replaces(value = Throwable.class, delegates = true)
    public static @Nullable String getMessage(Throwable thrown) {
        String message = thrown.getMessage();
        return message != null && VisibleNames.namesClasses(thrown.getClass())
                ? VisibleNames.withJdkNames(message)
                : message;
    }

    /** Implements {@link Object#toString} for the copies of JDK classes. */
    public static String describe(Object object) {
        return getName(object.getClass()) + "@" + Integer.toHexString(IdentityHashes.hashCode(object));
    }

    /** Substitutes for the methods of {@link Type}, which {@code Class} implements. */
    public static final class OfTypes {
        private OfTypes() {}

        @Replaces(value = Type.class, delegates = true)
        public static String getTypeName(Type type) {
            return type instanceof Class<?> raw
                    ? ReflectiveNames.getTypeName(raw)
                    : VisibleNames.withJdkNames(type.getTypeName());
        }
    }
}
