package dev.lockstep.peers;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An object whose class or members are private. Methods and constructors are selected by name and argument count. */
record Reflected(Object target) {

    static Reflected create(String className, Object... arguments) {
        try {
            Constructor<?> constructor = Stream.of(Class.forName(className).getDeclaredConstructors())
                    .filter(candidate -> accepts(candidate, arguments))
                    .findFirst()
                    .orElseThrow(() -> new NoSuchMethodException(className));
            constructor.setAccessible(true);
            return new Reflected(constructor.newInstance(arguments));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create " + className, e);
        }
    }

    /** Calls a method, and ignores its result. */
    void run(String name, Object... arguments) {
        action(name, arguments).run();
    }

    Reflected call(String name, Object... arguments) {
        return new Reflected(query(Object.class, name, arguments).get());
    }

    /** Looks a method up once, for calls while the simulation runs. */
    Runnable action(String name, Object... arguments) {
        Method method = method(name, arguments);
        return () -> invoke(method, arguments);
    }

    /** Like {@link #action}, for a method with a result. */
    <T> Supplier<T> query(Class<T> type, String name, Object... arguments) {
        Method method = method(name, arguments);
        return () -> type.cast(Objects.requireNonNull(invoke(method, arguments), name));
    }

    Reflected get(String name) {
        try {
            return new Reflected(Objects.requireNonNull(field(name).get(target), name));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + name, e);
        }
    }

    void set(String name, Object value) {
        try {
            field(name).set(target, value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot write " + name, e);
        }
    }

    <T> T as(Class<T> type) {
        return type.cast(target);
    }

    long asLong() {
        return as(Number.class).longValue();
    }

    private Field field(String name) throws NoSuchFieldException {
        Field field = target.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private Method method(String name, Object[] arguments) {
        Method method = Stream.of(target.getClass().getDeclaredMethods())
                .filter(candidate -> candidate.getName().equals(name) && accepts(candidate, arguments))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(target.getClass() + " has no method " + name));
        method.setAccessible(true);
        return method;
    }

    private static boolean accepts(Executable candidate, Object[] arguments) {
        return !candidate.isSynthetic() && candidate.getParameterCount() == arguments.length;
    }

    private @Nullable Object invoke(Method method, Object[] arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(method.getName() + " failed", e);
        }
    }
}
