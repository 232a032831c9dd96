package dev.lockstep.threads.scheduler;

import com.google.common.base.Throwables;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Reaches the private members of the JDK's classes. */
public final class Privileged {
    public static final MethodHandles.Lookup LOOKUP = get(JdkInternals::privilegedLookup);

    private static final MethodHandle ALLOCATE =
            get(() -> LOOKUP.bind(unsafe(), "allocateInstance", MethodType.methodType(Object.class, Class.class)));

    private static final ClassValue<Map<String, Accessors>> FIELDS = new ClassValue<>() {
        @Override
        protected Map<String, Accessors> computeValue(Class<?> type) {
            return new ConcurrentHashMap<>();
        }
    };

    private record Accessors(MethodHandle getter, MethodHandle setter) {}

    /** Code that uses reflection or method handles. */
    public interface Access<T extends @Nullable Object> {
        T run() throws Throwable;
    }

    private Privileged() {}

    /** Runs code whose checked exceptions would mean that this JDK is not supported. */
    public static <T extends @Nullable Object> T get(Access<T> access) {
        try {
            return access.run();
        } catch (Throwable e) {
            Throwables.throwIfUnchecked(e);
            throw new IllegalStateException(e);
        }
    }

    /** Returns a handle of the type {@code (Object)Object}. */
    public static MethodHandle getter(Class<?> owner, String name) {
        return get(() -> LOOKUP.unreflectGetter(owner.getDeclaredField(name)).asType(MethodType.genericMethodType(1)));
    }

    /** Returns a handle of a static or instance field. */
    public static VarHandle field(Class<?> owner, String name) {
        return get(() -> LOOKUP.unreflectVarHandle(owner.getDeclaredField(name)));
    }

    /** Reads a field that one of the JDK's classes declares for the object. */
    public static @Nullable Object read(Object object, String field) {
        return get(() -> accessors(object, field).getter.invoke(object));
    }

    /** Writes such a field, even if it is final. */
    public static void write(Object object, String field, @Nullable Object value) {
        var _ = get(() -> accessors(object, field).setter.invoke(object, value));
    }

    private static Accessors accessors(Object object, String name) {
        return FIELDS.get(object.getClass()).computeIfAbsent(name, key -> {
            for (Class<?> owner = object.getClass(); owner != null; owner = owner.getSuperclass()) {
                for (Field field : owner.getModule().isNamed() ? owner.getDeclaredFields() : new Field[0]) {
                    if (field.getName().equals(name)) {
                        return get(() -> new Accessors(LOOKUP.unreflectGetter(field), LOOKUP.unreflectSetter(field)));
                    }
                }
            }
            throw new IllegalStateException("this JDK's " + object.getClass().getName() + " has no field " + name);
        });
    }

    /** Calls a method that the object's own class declares. */
    public static Object call(Object object, String name, Class<?>[] types, Object... arguments) throws Throwable {
        return LOOKUP.unreflect(object.getClass().getDeclaredMethod(name, types))
                .bindTo(object)
                .invokeWithArguments(arguments);
    }

    /** Creates an object without calling a constructor. */
    public static Object allocate(Class<?> type) throws Throwable {
        return (Object) ALLOCATE.invokeExact(type);
    }

    /** Returns the JDK's internal {@code Unsafe}. */
    public static Object unsafe() {
        return get(() -> {
            Class<?> type = Class.forName("jdk.internal.misc.Unsafe");
            return LOOKUP.unreflect(type.getMethod("getUnsafe")).invoke();
        });
    }
}
