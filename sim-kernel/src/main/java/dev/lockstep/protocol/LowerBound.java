package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A right-censored value of a metric: the run ended before the wait that it measures, or could not read all of a state,
 * so the true value is higher. A
 * {@link Measure} reports it like any other number. It meets no upper bound.
 */
@Internal
public final class LowerBound extends Number {
    private static final long serialVersionUID = 1L;

    private final double value;

    private LowerBound(double value) {
        this.value = value;
    }

    /** Returns a value, marked as a lower bound if the condition holds. */
    public static Number when(boolean isCensored, Number value) {
        return isCensored ? new LowerBound(value.doubleValue()) : value;
    }

    /** Returns the highest true value that a number allows. */
    public static double highest(Number value) {
        return value instanceof LowerBound ? Double.POSITIVE_INFINITY : value.doubleValue();
    }

    /** Returns the sorted names of the values that are lower bounds, together with other names. */
    public static List<String> namesIn(Map<String, ? extends Number> values, Collection<String> others) {
        SortedSet<String> names = new TreeSet<>(others);
        values.forEach((name, value) -> {
            if (value instanceof LowerBound) {
                names.add(name);
            }
        });
        return List.copyOf(names);
    }

    /** Returns a copy in which the named values are lower bounds. Files store the numbers and the names separately. */
    public static Map<String, Number> marked(Map<String, ? extends Number> values, Collection<String> names) {
        Map<String, Number> marked = new LinkedHashMap<>(values);
        names.forEach(name -> marked.computeIfPresent(name, (same, value) -> when(true, value)));
        return marked;
    }

    @Override
    public double doubleValue() {
        return value;
    }

    @Override
    public float floatValue() {
        return (float) value;
    }

    @Override
    public long longValue() {
        return (long) value;
    }

    @Override
    public int intValue() {
        return (int) value;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LowerBound that && Double.compare(value, that.value) == 0;
    }

    @Override
    public int hashCode() {
        return Double.hashCode(value);
    }

    /** Returns the plain number, because JSON and CSV are written from it. */
    @Override
    public String toString() {
        return Double.toString(value);
    }
}
