package dev.lockstep.sweep;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.data.DurationText;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An axis whose values are numeric: plain numbers, numbers with a common unit, or durations.
 *
 * @param path the scenario field
 * @param unit the common unit, such as {@code ms}; empty for plain numbers
 * @param numbers the numeric value of each axis value, in ascending order
 */
public record NumericAxis(String path, String unit, Map<String, Double> numbers) {

    private static final Pattern NUMBER =
            Pattern.compile("(-?\\d+(?:\\.\\d+)?(?:[eE][+-]?\\d+)?)[\\s\\p{Z}]{0,9}([A-Za-z%]*)");
    private static final String MILLIS = "ms";

    public NumericAxis {
        numbers = ImmutableMap.copyOf(numbers);
    }

    /**
     * Converts an axis, or returns empty if its values are not numeric. Durations in mixed units become milliseconds.
     */
    public static Optional<NumericAxis> of(Axis axis) {
        List<Matcher> values = axis.values().stream().map(NUMBER::matcher).toList();
        boolean areNumbers = values.stream().allMatch(Matcher::matches);
        if (areNumbers
                && values.stream().map(value -> value.group(2)).distinct().count() == 1) {
            String unit = values.get(0).group(2);
            return Optional.of(of(axis, unit, NumericAxis::withoutUnit));
        }
        try {
            return Optional.of(of(axis, MILLIS, value -> DurationText.parseNanos(value) / NANOS_PER_MILLI));
        } catch (IllegalArgumentException noDuration) {
            return Optional.empty();
        }
    }

    /**
     * Selects the x-axis for charts: {@code nodes} if present, because it shows how a protocol scales, or else the
     * first numeric axis.
     */
    public static Optional<NumericAxis> among(List<Axis> axes) {
        List<NumericAxis> numeric =
                axes.stream().map(NumericAxis::of).flatMap(Optional::stream).toList();
        return numeric.stream()
                .filter(NumericAxis::isNodeCount)
                .findFirst()
                .or(() -> numeric.stream().findFirst());
    }

    /**
     * Returns the numeric value of an axis value.
     *
     * @throws IllegalArgumentException if the axis does not have that value
     */
    public double number(String value) {
        Double number = numbers.get(value);
        if (number == null) {
            throw new IllegalArgumentException("value=" + value + " must be one of: " + String.join(", ", values()));
        }
        return number;
    }

    /** Returns the values in ascending order. */
    public List<String> values() {
        return List.copyOf(numbers.keySet());
    }

    /** Returns whether a page draws the axis on a logarithmic scale: its values span a factor of 100, in uneven steps. */
    public boolean isLogarithmic() {
        return LogScale.suits(numbers.values(), false);
    }

    private boolean isNodeCount() {
        return path.equals("nodes");
    }

    private static NumericAxis of(Axis axis, String unit, ToDoubleFunction<String> number) {
        ImmutableMap.Builder<String, Double> numbers = ImmutableMap.builder();
        axis.values().stream()
                .sorted(Comparator.comparingDouble(number))
                .forEach(value -> numbers.put(value, number.applyAsDouble(value)));
        return new NumericAxis(axis.path(), unit, numbers.build());
    }

    private static double withoutUnit(String value) {
        return Double.parseDouble(NUMBER.matcher(value).replaceFirst("$1"));
    }
}
