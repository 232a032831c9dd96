package dev.lockstep.explore.generate;

import dev.lockstep.data.ByteSize;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.workload.Workload;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Walks generated records by reflection and reports what never occurred: a constant of an enum, a boolean, an alternative of a
 * sealed type, a value of an optional field or list, or a second value of anything else.
 */
final class ValueCensus {

    /** Whether a boundary is accepted can depend on other fields. */
    private static final int MAX_ATTEMPTS = 20;

    private final boolean needsBoundaries;
    private final Map<String, Integer> attempts = new TreeMap<>();
    private final Set<String> required = new HashSet<>();
    private final Set<String> seen = new HashSet<>();
    private final Map<String, Object> firstValues = new TreeMap<>();

    /** With boundaries, integers must also be 0 and 1, and durations zero, wherever their record accepts that. */
    ValueCensus(boolean needsBoundaries) {
        this.needsBoundaries = needsBoundaries;
    }

    SortedSet<String> missing() {
        SortedSet<String> missing = new TreeSet<>(required);
        missing.removeAll(seen);
        return missing;
    }

    void addOneOf(String path, Collection<?> alternatives, Object value) {
        alternatives.forEach(alternative -> required.add(path + "=" + alternative));
        seen.add(path + "=" + value);
    }

    void add(String path, Class<?> type, @Nullable Object value) {
        if (value == null) {
            required.add(path);
        } else if (type.isEnum()) {
            seen.add(path);
            addOneOf(path, List.of(type.getEnumConstants()), value);
        } else if (value instanceof Boolean) {
            addOneOf(path, List.of(false, true), value);
        } else if (value instanceof DurationDistribution || value instanceof NodeTarget || value instanceof ByteSize) {
            addValue(path, value);
        } else if (value instanceof Record record) {
            seen.add(path);
            String own = type.isSealed() ? path + "." + name(record.getClass()) : path;
            requireAlternatives(path, type);
            seen.add(own);
            for (RecordComponent component : record.getClass().getRecordComponents()) {
                // all kinds of workloads share their fields
                add((record instanceof Workload ? "workload" : own) + "." + component.getName(), record, component);
            }
        } else {
            addValue(path, value);
        }
    }

    void add(String path, Record parent, RecordComponent component) {
        Object value = read(parent, component);
        if (value instanceof List<?> list && !list.isEmpty() && list.get(0) instanceof Record) {
            list.forEach(element -> add(path, element.getClass(), element));
            return;
        }
        add(path, component.getType(), value);
        if (needsBoundaries && value instanceof Duration duration) {
            addBoundary(path + "=" + DurationText.format(Duration.ZERO), parent, component, Duration.ZERO, duration);
        } else if (needsBoundaries && value instanceof Integer) {
            List.of(0, 1).forEach(edge -> addBoundary(path + "=" + edge, parent, component, edge, value));
        } else if (needsBoundaries && value instanceof Long) {
            List.of(0L, 1L).forEach(edge -> addBoundary(path + "=" + edge, parent, component, edge, value));
        }
    }

    private void addBoundary(String item, Record parent, RecordComponent component, Object edge, Object value) {
        if (value.equals(edge)) {
            seen.add(item);
        } else if (attempts.merge(item, 1, Integer::sum) <= MAX_ATTEMPTS && accepts(parent, component, edge)) {
            required.add(item);
        }
    }

    private static boolean accepts(Record parent, RecordComponent component, Object value) {
        try {
            RecordCopy.with(parent, component.getName(), value);
            return true;
        } catch (IllegalArgumentException rejected) {
            return false;
        }
    }

    private void addValue(String path, Object value) {
        required.add(path);
        if (!firstValues.computeIfAbsent(path, first -> value).equals(value)) {
            seen.add(path);
        }
    }

    private void requireAlternatives(String path, Class<?> type) {
        for (Class<?> alternative : type.isSealed() ? type.getPermittedSubclasses() : new Class<?>[0]) {
            if (alternative.isRecord()) {
                required.add(path + "." + name(alternative));
            }
            requireAlternatives(path, alternative);
        }
    }

    private static String name(Class<?> type) {
        return Character.toLowerCase(type.getSimpleName().charAt(0))
                + type.getSimpleName().substring(1);
    }

    private static @Nullable Object read(Record parent, RecordComponent component) {
        try {
            return component.getAccessor().invoke(parent);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }
}
