package dev.lockstep.explore.generate;

import com.google.common.primitives.Ints;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.node.RecordClass;
import dev.lockstep.protocol.AtEdges;
import dev.lockstep.protocol.AtEdges.Guarantees;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A number or duration in an options record, as a whole number of steps: nanoseconds for a duration, and thousandths
 * for a fraction.
 *
 * @param path the components that lead to it from the outermost record
 */
record NumericOption(List<RecordComponent> path) {

    private static final Set<Class<?>> TYPES = Set.of(int.class, long.class, double.class, Duration.class);
    private static final double STEPS_PER_UNIT = 1_000;

    /** Returns the numeric options of a record and of those nested in it, in the order of their declarations. */
    static List<NumericOption> of(Record options) {
        List<NumericOption> found = new ArrayList<>();
        collect(options, List.of(), found);
        return found;
    }

    private static void collect(Record group, List<RecordComponent> parents, List<NumericOption> found) {
        for (RecordComponent component : RecordClass.of(group.getClass()).components()) {
            List<RecordComponent> path = new ArrayList<>(parents);
            path.add(component);
            Object value = RecordClass.value(group, component);
            if (value instanceof Record nested) {
                collect(nested, path, found);
            } else if (value != null && TYPES.contains(component.getType())) {
                found.add(new NumericOption(path));
            }
        }
    }

    /** Returns the path of the option in a scenario. */
    String name() {
        return path.stream().map(RecordComponent::getName).collect(Collectors.joining(".", "options.", ""));
    }

    boolean isInteger() {
        return type() == int.class || type() == long.class;
    }

    boolean isDuration() {
        return type() == Duration.class;
    }

    /** Returns whether both options are durations, or integers of the same record. */
    boolean isComparableTo(NumericOption other) {
        boolean areSiblings = last().getDeclaringRecord().equals(other.last().getDeclaringRecord());
        return !name().equals(other.name())
                && (isDuration() ? other.isDuration() : isInteger() && other.isInteger() && areSiblings);
    }

    /** Returns the guarantees that the innermost {@link AtEdges} declares, or else the given ones. */
    Guarantees guarantees(Guarantees undeclared) {
        return path.stream()
                .map(component -> component.getAnnotation(AtEdges.class))
                .filter(Objects::nonNull)
                .map(AtEdges::value)
                .reduce(undeclared, (outer, inner) -> inner);
    }

    /** Returns the option's value in steps. */
    long stepsIn(Record options) {
        Object value = options;
        for (RecordComponent component : path) {
            value = Objects.requireNonNull(RecordClass.value(value, component));
        }
        if (value instanceof Duration duration) {
            return TimeUnit.NANOSECONDS.convert(duration);
        }
        return value instanceof Double fraction ? Math.round(fraction * STEPS_PER_UNIT) : ((Number) value).longValue();
    }

    /**
     * Returns a copy of the options with this one changed.
     *
     * @throws IllegalArgumentException if a constructor rejects the value
     */
    Record with(Record options, long steps) {
        return with(options, 0, steps);
    }

    private Record with(Record group, int depth, long steps) {
        RecordComponent component = path.get(depth);
        Object value = RecordClass.value(group, component) instanceof Record nested
                ? with(nested, depth + 1, steps)
                : value(steps);
        return RecordCopy.with(group, component.getName(), value);
    }

    private Object value(long steps) {
        if (isDuration()) {
            return Duration.ofNanos(steps);
        } else if (type() == double.class) {
            return steps / STEPS_PER_UNIT;
        } else if (type() == int.class) {
            return Ints.saturatedCast(steps);
        }
        return steps;
    }

    private Class<?> type() {
        return last().getType();
    }

    private RecordComponent last() {
        return path.getLast();
    }
}
