package dev.lockstep.threads.loader;

import com.google.common.base.Throwables;
import dev.lockstep.threads.scheduler.JdkInternals;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import org.jspecify.annotations.Nullable;

/** Reaches the private members of the JDK's classes. */
final class Privileged {
    static final MethodHandles.Lookup LOOKUP = get(JdkInternals::privilegedLookup);

    private static final MethodHandle ALLOCATE =
            get(() -> LOOKUP.bind(unsafe(), "allocateInstance", MethodType.methodType(Object.class, Class.class)));

    /** Code that uses reflection or method handles. */
    interface Access<T extends @Nullable Object> {
        T run() throws Throwable;
    }

    private Privileged() {}

    /** Runs code whose checked exceptions would mean that this JDK is not supported. */
    static <T extends @Nullable Object> T get(Access<T> access) {
        try {
            return access.run();
        } catch (Throwable e) {
            Throwables.throwIfUnchecked(e);
            throw new IllegalStateException(e);
        }
    }

    /** Returns a handle of the type {@code (Object)Object}. */
    static MethodHandle getter(Class<?> owner, String name) {
        return get(() -> LOOKUP.unreflectGetter(owner.getDeclaredField(name)).asType(MethodType.genericMethodType(1)));
    }

    static @Nullable Object read(Object object, String field) {
        return get(() -> (Object) getter(object.getClass(), field).invokeExact(object));
    }

    static void write(Object object, String field, @Nullable Object value) {
        var unused = get(() -> LOOKUP.unreflectSetter(object.getClass().getDeclaredField(field))
                .invoke(object, value));
    }

    /** Calls a method that the object's own class declares. */
    static Object call(Object object, String name, Class<?>[] types, Object... arguments) throws Throwable {
        return LOOKUP.unreflect(object.getClass().getDeclaredMethod(name, types))
                .bindTo(object)
                .invokeWithArguments(arguments);
    }

    /** Creates an object without calling a constructor. */
    static Object allocate(Class<?> type) throws Throwable {
        return (Object) ALLOCATE.invokeExact(type);
    }

    /** Returns the JDK's internal {@code Unsafe}. */
    static Object unsafe() {
        return get(() -> {
            Class<?> type = Class.forName("jdk.internal.misc.Unsafe");
            return LOOKUP.unreflect(type.getMethod("getUnsafe")).invoke();
        });
    }
}
