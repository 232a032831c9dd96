package dev.lockstep.threads.reflection;

import com.google.common.base.Splitter;
import dev.lockstep.threads.defined.DefinedClasses;
import dev.lockstep.threads.defined.LoaderInternals;
import dev.lockstep.threads.loader.ClassPath;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Fills the JDK's cache of an enum's constants with instances that have only a name and an ordinal. Otherwise the JDK would initialize
 * the enum in whichever incarnation first reads an annotation, and keep that incarnation's objects. {@link EnumConstants} maps them back.
 */
public final class EnumPlaceholders {
    public static final String SEPARATOR = ";";

    private static final ClassValue<AtomicReference<Object[]>> OF_ENUM = new ClassValue<>() {
        @Override
        protected AtomicReference<Object[]> computeValue(Class<?> type) {
            return new AtomicReference<>();
        }
    };

    private EnumPlaceholders() {}

    /** Called at the start of {@code values()}. Only the first call can come from the JDK's cache, because it fills the cache. */
    public static Object @Nullable [] ifAskedByJdk(Class<?> type, String names) throws ClassNotFoundException {
        AtomicReference<Object[]> known = OF_ENUM.get(type);
        if (known.get() != null) {
            return null;
        }
        Class<?> instantiable = instantiableClassOf(type);
        if (instantiable == null) {
            known.set(new Object[0]);
            return null;
        }
        Object[] placeholders = create(
                type, instantiable, Splitter.on(SEPARATOR).omitEmptyStrings().splitToList(names));
        known.set(placeholders);
        LoaderInternals.set(Class.class, "enumConstants", Object[].class, type, placeholders);
        boolean isAskedByJdk = StackWalker.getInstance()
                .walk(frames -> frames.dropWhile(frame -> !frame.getMethodName().equals("values"))
                        .skip(1)
                        .limit(1)
                        .anyMatch(frame -> frame.getClassName().equals(Class.class.getName())));
        return isAskedByJdk ? placeholders : null;
    }

    /** Returns the JDK's instance of an enum constant. Any other value is returned unchanged. */
    public static @Nullable Object knownToJdk(@Nullable Object value) {
        return value instanceof Enum<?> constant
                ? constant.getDeclaringClass().getEnumConstants()[constant.ordinal()]
                : value;
    }

    /** Returns the text of the constant that a placeholder stands for, or null if the argument is no placeholder. */
    @SuppressWarnings("ReferenceEquality")
    public static @Nullable String describe(Enum<?> constant) {
        Object[] placeholders = OF_ENUM.get(constant.getDeclaringClass()).get();
        return placeholders != null
                        && constant.ordinal() < placeholders.length
                        && placeholders[constant.ordinal()] == constant
                ? String.valueOf(EnumConstants.current(constant))
                : null;
    }

    private static Object[] create(Class<?> type, Class<?> instantiable, List<String> names) {
        Object[] placeholders = (Object[]) Array.newInstance(type, names.size());
        for (int i = 0; i < placeholders.length; i++) {
            placeholders[i] = allocate(instantiable);
            LoaderInternals.set(Enum.class, "name", String.class, placeholders[i], names.get(i));
            LoaderInternals.set(Enum.class, "ordinal", int.class, placeholders[i], i);
        }
        return placeholders;
    }

    private static Object allocate(Class<?> type) {
        try {
            Class<?> unsafe = Class.forName("jdk.internal.misc.Unsafe");
            return LoaderInternals.LOOKUP
                    .findVirtual(unsafe, "allocateInstance", MethodType.methodType(Object.class, Class.class))
                    .invoke(
                            LoaderInternals.LOOKUP
                                    .findStatic(unsafe, "getUnsafe", MethodType.methodType(unsafe))
                                    .invoke(),
                            type);
        } catch (Throwable e) {
            throw LoaderInternals.unchecked(e);
        }
    }

    /** Returns the enum, or the body of some constant if it is abstract. Returns null if the bodies are not nested in it. */
    private static @Nullable Class<?> instantiableClassOf(Class<?> type) throws ClassNotFoundException {
        if (!Modifier.isAbstract(type.getModifiers())) {
            return type;
        }
        ClassPath path = DefinedClasses.pathOf(type);
        String body = path == null ? null : path.anyConstantBodyOf(DefinedClasses.realNameOf(type));
        return body == null ? null : Class.forName(body.replace('/', '.'), false, type.getClassLoader());
    }
}
