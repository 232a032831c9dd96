package dev.lockstep.instrument;

import dev.lockstep.coverage.Instrumenter.NotInstrumentedException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Detects static fields that were modified in the uninstrumented classes, such as a flag with which a test enables a
 * bug. The copy would not see the change, and could pass where the original fails.
 */
final class StaticState {

    private StaticState() {}

    /** Throws a {@link NotInstrumentedException} if a mutable static field of a class differs in its copy. */
    static void requireEqual(Class<?> original, ClassLoader copies) throws ReflectiveOperationException {
        for (Field field : original.getDeclaredFields()) {
            if (Modifier.isStatic(field.getModifiers()) && !field.isSynthetic() && mayChange(field)) {
                Field copy = copies.loadClass(original.getName()).getDeclaredField(field.getName());
                field.setAccessible(true);
                copy.setAccessible(true);
                if (!describe(field.get(null)).equals(describe(copy.get(null)))) {
                    throw new NotInstrumentedException("the static field " + original.getName() + "." + field.getName()
                            + " was changed, which instrumented classes would not see");
                }
            }
        }
    }

    private static boolean mayChange(Field field) {
        return !Modifier.isFinal(field.getModifiers())
                || field.getType().getPackageName().startsWith("java.util");
    }

    /** Describes a value in a form that is comparable across class loaders. */
    private static String describe(@Nullable Object value) {
        if (value instanceof AtomicReference<?> reference) {
            return describe(reference.get());
        } else if (value instanceof Map<?, ?> map) {
            return describe(map.keySet()) + describe(map.values());
        } else if (value instanceof Collection<?> elements) {
            return elements.stream()
                    .map(StaticState::describe)
                    .sorted()
                    .toList()
                    .toString();
        }
        boolean isPrintable = value instanceof Comparable
                || value instanceof Number
                || value instanceof AtomicBoolean
                || value instanceof Record;
        String text = isPrintable || value == null
                ? String.valueOf(value)
                : value.getClass().getName();
        // identity hashes and lambda names differ between the loaders
        return text.replaceAll("@\\p{XDigit}+|\\$\\$Lambda[^,\\]]*", "");
    }
}
