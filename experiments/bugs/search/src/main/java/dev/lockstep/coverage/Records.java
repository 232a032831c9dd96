package dev.lockstep.coverage;

import dev.lockstep.node.RecordClass;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Copies the immutable values that a protocol defines, its options and administrative actions, between class loaders. */
public final class Records {

    private Records() {}

    /** Returns a deep copy of a value that uses the classes of another loader. */
    @SuppressWarnings("unchecked") // T is a supertype that both loaders share
    public static <T> T copy(T value, ClassLoader loader) {
        try {
            return (T) copyOf(value, loader);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot copy " + value + " to another class loader", e);
        }
    }

    private static Object copyOf(Object value, ClassLoader loader) throws ReflectiveOperationException {
        if (value instanceof Record record) {
            return copyRecord(record, loader);
        } else if (value instanceof Enum<?> constant) {
            return loader.loadClass(constant.getDeclaringClass().getName()).getEnumConstants()[constant.ordinal()];
        } else if (value instanceof Collection<?> elements) {
            Collection<Object> copy = value instanceof SortedSet
                    ? new TreeSet<>()
                    : value instanceof Set ? new LinkedHashSet<>() : new ArrayList<>();
            for (Object element : elements) {
                copy.add(copyOf(element, loader));
            }
            return copy;
        } else if (value instanceof Map<?, ?> entries) {
            Map<Object, Object> copy = value instanceof SortedMap ? new TreeMap<>() : new LinkedHashMap<>();
            for (Map.Entry<?, ?> entry : entries.entrySet()) {
                copy.put(copyOf(entry.getKey(), loader), copyOf(entry.getValue(), loader));
            }
            return copy;
        }
        return value instanceof Optional<?> optional ? optional.map(present -> copy(present, loader)) : value;
    }

    private static Object copyRecord(Record record, ClassLoader loader) throws ReflectiveOperationException {
        Class<?> type = loader.loadClass(record.getClass().getName());
        @Nullable Object[] values = RecordClass.of(record.getClass()).values(record);
        for (int i = 0; i < values.length; i++) {
            Object value = values[i];
            values[i] = value == null ? null : copyOf(value, loader);
        }
        return RecordClass.of(type).create(values);
    }
}
