package dev.lockstep.threads.loader;

import dev.lockstep.threads.process.SerialFilters;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Maps enum constants to the running incarnation's instances. Annotations and deserialization read constants from a JDK
 * cache, which holds the instances of the first incarnation that used it.
 */
public final class EnumConstants {
    private EnumConstants() {}

    /**
     * Returns the running incarnation's instance of a constant, or an array of such instances. Any other value is
     * returned unchanged.
     */
    public static @Nullable Object current(@Nullable Object value) {
        if (value instanceof Enum<?>[] constants) {
            Object[] copy = constants.clone();
            Arrays.setAll(copy, i -> current(constants[i]));
            return copy;
        }
        return value instanceof Enum<?> constant
                ? ReflectiveStatics.valueOf(constant.getDeclaringClass(), constant.name())
                : value;
    }

    /** Maps the result of a reflective call, if the method is an annotation element. */
    public static @Nullable Object resultOf(@Nullable Object result, Method method) {
        return method.getDeclaringClass().isAnnotation() ? current(result) : result;
    }

    @Replaces(Method.class)
    public static @Nullable Object getDefaultValue(Method method) {
        return current(method.getDefaultValue());
    }

    /** Maps each enum constant as it is deserialized. */
    @Replaces(ObjectInputStream.class)
    public static class GuestObjectInputStream extends ObjectInputStream {
        @SuppressWarnings("this-escape") // the method only sets a flag
        public GuestObjectInputStream(InputStream in) throws IOException {
            super(in);
            SerialFilters.apply(this);
            var unused = super.enableResolveObject(true);
        }

        protected GuestObjectInputStream() throws IOException {}

        @Override
        protected @Nullable Object resolveObject(@Nullable Object value) throws IOException {
            // the elements of an array have been resolved already
            return value instanceof Enum<?> ? current(value) : value;
        }
    }
}
