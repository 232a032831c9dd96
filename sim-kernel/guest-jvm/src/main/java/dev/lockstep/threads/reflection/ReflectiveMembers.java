package dev.lockstep.threads.reflection;

import dev.lockstep.threads.loader.ClassRewriter;
import dev.lockstep.threads.loader.SerialVersions;
import dev.lockstep.threads.scheduler.CallSites;
import dev.lockstep.threads.scheduler.GapTracker;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.VisibleNames;
import dev.lockstep.threads.substitution.Replaces;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Hides from reflection the members that rewriting adds, and the fields in which substitutes keep the simulator's state. */
public final class ReflectiveMembers {
    /** The private fields of {@code Thread} that libraries read, and their counterparts. */
    private static final Map<String, String> THREAD_FIELDS = Map.of(
            "tid", "id",
            "target", "task",
            "daemon", "isDaemon",
            "interrupted", "isInterruptPending",
            "contextClassLoader", "contextLoader",
            "uncaughtExceptionHandler", "handler");

    private ReflectiveMembers() {}

    @Replaces(Class.class)
    public static Method[] getMethods(Class<?> type) {
        return sorted(Arrays.stream(type.getMethods()).map(ReflectiveMembers::beforeOverride));
    }

    @Replaces(Class.class)
    public static Method[] getDeclaredMethods(Class<?> type) {
        return sorted(Arrays.stream(type.getDeclaredMethods()));
    }

    @Replaces(Class.class)
    public static Method getMethod(Class<?> type, String name, Class<?> @Nullable [] parameters)
            throws NoSuchMethodException {
        return unlessAdded(beforeOverride(ThreadMethods.declarerOf(type, name).getMethod(name, parameters)));
    }

    @Replaces(Class.class)
    public static Method getDeclaredMethod(Class<?> type, String name, Class<?> @Nullable [] parameters)
            throws NoSuchMethodException {
        return unlessAdded(ThreadMethods.declarerOf(type, name).getDeclaredMethod(name, parameters));
    }

    @Replaces(Class.class)
    public static Field[] getDeclaredFields(Class<?> type) {
        Class<?> original = VisibleNames.namesakeOf(type);
        Stream<Field> fields = Arrays.stream(type.getDeclaredFields()).filter(field -> !isAdded(field));
        if (original != type) {
            fields = fields.filter(field -> declares(original, field.getName()));
        }
        return fields.toArray(Field[]::new);
    }

    @Replaces(Class.class)
    public static Field getDeclaredField(Class<?> type, String name) throws NoSuchFieldException {
        if (type == GuestThread.class && THREAD_FIELDS.containsKey(name) && declares(Thread.class, name)) {
            return type.getDeclaredField(THREAD_FIELDS.get(name));
        }
        Field field;
        try {
            field = type.getDeclaredField(name);
        } catch (NoSuchFieldException e) {
            throw GapTracker.markIfSubstituted(e, type, name);
        }
        if (isAdded(field)) {
            throw new NoSuchFieldException(name);
        }
        return field;
    }

    private static boolean declares(Class<?> type, String name) {
        return Arrays.stream(type.getDeclaredFields())
                .anyMatch(field -> field.getName().equals(name));
    }

    private static boolean isAdded(Field field) {
        return field.isSynthetic()
                && (field.getName().equals(ClassRewriter.HASH_FIELD)
                        || field.getName().equals(SerialVersions.FIELD));
    }

    private static boolean isAdded(Method method) {
        return method.isSynthetic()
                && (isAddedOverride(method)
                        || method.getName().equals(CallSites.INITIALIZER)
                        || method.getName().startsWith(CallSites.BRIDGE));
    }

    private static boolean isAddedOverride(Method method) {
        return method.isSynthetic()
                && !method.isBridge()
                && method.getParameterCount() == 0
                && (method.getName().equals("hashCode") || method.getName().equals("toString"));
    }

    /** Returns the method of {@code Object} in place of an override that the rewriter has added. */
    private static Method beforeOverride(Method method) {
        try {
            return isAddedOverride(method) ? Object.class.getMethod(method.getName()) : method;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Method unlessAdded(Method method) throws NoSuchMethodException {
        if (isAdded(method)) {
            throw new NoSuchMethodException(
                    ReflectiveNames.getName(method.getDeclaringClass()) + "." + method.getName() + "()");
        }
        return method;
    }

    private static Method[] sorted(Stream<Method> methods) {
        return methods.filter(method -> !isAdded(method))
                .sorted(Comparator.comparing(Method::getName).thenComparing(Method::toString))
                .toArray(Method[]::new);
    }
}
