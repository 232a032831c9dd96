package dev.lockstep.threads.reflection;

import com.google.common.collect.Maps;
import com.google.common.primitives.Primitives;
import dev.lockstep.threads.defined.DefinedClasses;
import dev.lockstep.threads.defined.LoaderInternals;
import dev.lockstep.threads.process.SerialFilters;
import dev.lockstep.threads.scheduler.ClassLoading;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.lang.invoke.MethodType;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Maps enum constants to the running incarnation's instances. Annotations and deserialization read constants from a JDK
 * cache, which holds {@link EnumPlaceholders}.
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

    /** Maps an object that has just been deserialized. The elements of an array have been mapped already. */
    public static @Nullable Object deserialized(@Nullable Object value) {
        return value instanceof Enum<?> ? current(value) : value;
    }

    /** Returns the constants of an enum that does not keep them in a synthetic field, as those of other languages may not. */
    static Object @Nullable [] constantsOf(Class<?> type) {
        if (!type.isEnum() || !DefinedClasses.needsInitialization(type)) {
            return type.getEnumConstants();
        }
        try {
            return (Object[]) LoaderInternals.LOOKUP
                    .findStatic(type, "values", MethodType.methodType(type.arrayType()))
                    .invoke();
        } catch (Throwable e) {
            throw LoaderInternals.unchecked(e);
        }
    }

    /** Maps the result of a reflective call, if the method is an annotation element. */
    public static @Nullable Object resultOf(@Nullable Object result, Method method) {
        return method.getDeclaringClass().isAnnotation() ? current(result) : result;
    }

    @Replaces(Method.class)
    public static @Nullable Object getDefaultValue(Method method) {
        return current(method.getDefaultValue());
    }

    /** Maps the result if the handler is an annotation's, which frameworks call directly. */
    @Replaces(value = InvocationHandler.class, delegates = true)
    public static @Nullable Object invoke(
            InvocationHandler handler, Object proxy, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        Object result = handler.invoke(proxy, method, arguments);
        return handler.getClass().getClassLoader() == null ? current(result) : result;
    }

    /** Maps each enum constant as it is deserialized. */
    @Replaces(ObjectInputStream.class)
    public static class GuestObjectInputStream extends ObjectInputStream {
        private static final Map<String, Class<?>> PRIMITIVES =
                Maps.uniqueIndex(Primitives.allPrimitiveTypes(), Class::getName);

        @SuppressWarnings("this-escape") // the method only sets a flag
        public GuestObjectInputStream(InputStream in) throws IOException {
            super(in);
            SerialFilters.apply(this);
            var _ = super.enableResolveObject(true);
        }

        protected GuestObjectInputStream() throws IOException {}

        /** Searches the same loader as the JDK, but finds only those classes defined at run time that this incarnation has defined. */
        @Override
        protected Class<?> resolveClass(ObjectStreamClass form) throws IOException, ClassNotFoundException {
            Class<?> primitive = PRIMITIVES.get(form.getName());
            return primitive == null
                    ? DefinedClasses.forName(form.getName(), false, ClassLoading.callersLoader())
                    : primitive;
        }

        @Override
        protected @Nullable Object resolveObject(@Nullable Object value) throws IOException {
            return deserialized(value);
        }
    }
}
