package dev.lockstep.threads.defined;

import com.google.common.base.Throwables;
import dev.lockstep.threads.scheduler.JdkInternals;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The protected and private members of the JDK that are needed to stand in for a class loader. */
public final class LoaderInternals {
    public static final MethodHandles.Lookup LOOKUP = privilegedLookup();

    private static final MethodHandle DEFINE_CLASS = method(
            "defineClass", Class.class, String.class, byte[].class, int.class, int.class, ProtectionDomain.class);
    private static final MethodHandle FIND_LOADED_CLASS = method("findLoadedClass", Class.class, String.class);
    private static final MethodHandle FIND_CLASS = method("findClass", Class.class, String.class);
    private static final MethodHandle LOAD_CLASS = method("loadClass", Class.class, String.class, boolean.class);
    private static final MethodHandle LOADING_LOCK = method("getClassLoadingLock", Object.class, String.class);

    private LoaderInternals() {}

    static Class<?> defineClass(ClassLoader loader, byte[] bytes, @Nullable ProtectionDomain domain) {
        try {
            return (Class<?>) DEFINE_CLASS.invokeExact(loader, (String) null, bytes, 0, bytes.length, domain);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    static @Nullable Class<?> findLoadedClass(ClassLoader loader, String name) {
        try {
            return (Class<?>) FIND_LOADED_CLASS.invokeExact(loader, name);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    static Class<?> findClass(ClassLoader loader, String name) throws ClassNotFoundException {
        try {
            return (Class<?>) FIND_CLASS.invokeExact(loader, name);
        } catch (Throwable e) {
            Throwables.throwIfInstanceOf(e, ClassNotFoundException.class);
            throw unchecked(e);
        }
    }

    /** Asks a loader for a class in the way that its children do. */
    static @Nullable Class<?> loadForChild(ClassLoader loader, String name) throws ClassNotFoundException {
        try {
            return (Class<?>) LOAD_CLASS.invokeExact(loader, name, false);
        } catch (Throwable e) {
            Throwables.throwIfInstanceOf(e, ClassNotFoundException.class);
            throw unchecked(e);
        }
    }

    static Object loadingLock(ClassLoader loader, String name) {
        try {
            return (Object) LOADING_LOCK.invokeExact(loader, name);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Calls a method that is too rarely needed to keep a handle for it. */
    static @Nullable Object call(ClassLoader loader, String name, MethodType type, @Nullable Object... arguments) {
        try {
            return LOOKUP.findVirtual(ClassLoader.class, name, type)
                    .bindTo(loader)
                    .invokeWithArguments(arguments);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    static @Nullable Object get(Class<?> owner, String field, Class<?> type, Object target) {
        try {
            return LOOKUP.findGetter(owner, field, type).invoke(target);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    public static void set(Class<?> owner, String field, Class<?> type, Object target, Object value) {
        try {
            LOOKUP.findSetter(owner, field, type).invoke(target, value);
        } catch (Throwable e) {
            throw unchecked(e);
        }
    }

    /** Copies the fields, because a guest may override the methods that set them. */
    public static void copyAssertionStatus(ClassLoader from, ClassLoader to) {
        String enabled = "defaultAssertionStatus";
        set(
                ClassLoader.class,
                enabled,
                boolean.class,
                to,
                Boolean.TRUE.equals(get(ClassLoader.class, enabled, boolean.class, from)));
        for (String field : List.of("packageAssertionStatus", "classAssertionStatus")) {
            Map<?, ?> exceptions = (Map<?, ?>) Objects.requireNonNull(get(ClassLoader.class, field, Map.class, from));
            set(ClassLoader.class, field, Map.class, to, new HashMap<>(exceptions));
        }
    }

    /** Changes what {@link Class#getName} and stack traces say. The JVM still resolves the class by its real name. */
    static void setName(Class<?> type, String name) {
        set(Class.class, "name", String.class, type, name);
    }

    public static RuntimeException unchecked(Throwable thrown) {
        Throwables.throwIfUnchecked(thrown);
        return new IllegalStateException(thrown);
    }

    private static MethodHandle method(String name, Class<?> result, Class<?>... parameters) {
        try {
            return LOOKUP.findVirtual(ClassLoader.class, name, MethodType.methodType(result, parameters));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JDK has no ClassLoader." + name, e);
        }
    }

    private static MethodHandles.Lookup privilegedLookup() {
        try {
            return JdkInternals.privilegedLookup();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JVM denies access to its class loaders", e);
        }
    }
}
