package dev.lockstep.sweep;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.data.BitRate;
import dev.lockstep.data.ByteSize;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.NumberText;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Values that are numbers, durations, sizes, bit rates or percentages. Mixed units become that of the smallest value: {@code 10ms} and
 * {@code 1s} are 10 and 1,000 ms.
 *
 * @param path the scenario field
 * @param unit the unit of the numbers, such as {@code ms}; empty for plain numbers
 * @param numbers the numeric value of each axis value, in ascending order
 */
public record NumericAxis(String path, String unit, Map<String, Double> numbers) {

    private static final Pattern UNIT = Pattern.compile("[\\p{L}%/]*$");
    private static final Map<String, String> SYMBOLS = Map.of("m", "min", "us", "µs");

    /** Each throws an {@link IllegalArgumentException} for text of another kind. */
    private static final List<Kind> KINDS = List.of(
            new Kind("ms", DurationText::parseNanos),
            new Kind("B", text -> ByteSize.parse(text).bytes()),
            new Kind("bps", text -> BitRate.parse(text).bitsPerSecond()),
            new Kind(
                    "%",
                    text -> text.endsWith("%")
                            ? read(text, "%").doubleValue()
                            : read(text, "").movePointRight(2).doubleValue()));

    private record Kind(String defaultUnit, ToDoubleFunction<String> parser) {}

    public NumericAxis {
        numbers = ImmutableMap.copyOf(numbers);
    }

    /** Converts an axis, or returns empty if its values are not numeric. */
    public static Optional<NumericAxis> of(Axis axis) {
        return of(axis.path(), axis.values());
    }

    /** Like {@link #of(Axis)}, for any values. Returns empty if there are none. */
    public static Optional<NumericAxis> of(String path, List<String> values) {
        if (values.isEmpty()) {
            return Optional.empty();
        }
        String common = unitOf(values.get(0));
        return parsed(path, values, common, text -> read(text, common).doubleValue())
                .or(() -> KINDS.stream()
                        .flatMap(kind -> converted(path, values, kind).stream())
                        .findFirst());
    }

    /** Returns whether two texts are one quantity, as {@code 1KiB} and {@code 1024B} are. */
    public static boolean areEqual(String one, String other) {
        BigDecimal first = NumberText.read(one);
        BigDecimal second = NumberText.read(other);
        // a double cannot tell all seeds apart
        return (first != null && second != null)
                ? first.compareTo(second) == 0
                : of("", List.of(one, other))
                        .filter(axis -> axis.number(one) == axis.number(other))
                        .isPresent();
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

    private boolean isNodeCount() {
        return path.equals("nodes");
    }

    private static Optional<NumericAxis> converted(String path, List<String> values, Kind kind) {
        try {
            String unit = values.stream()
                    .filter(text -> kind.parser.applyAsDouble(text) > 0)
                    .min(Comparator.comparingDouble(kind.parser))
                    .map(NumericAxis::unitOf)
                    .filter(written -> !written.isEmpty())
                    .orElse(kind.defaultUnit);
            double factor = kind.parser.applyAsDouble("1" + unit);
            return parsed(path, values, unit, text -> kind.parser.applyAsDouble(text) / factor);
        } catch (IllegalArgumentException otherKind) {
            return Optional.empty();
        }
    }

    private static Optional<NumericAxis> parsed(
            String path, List<String> values, String unit, ToDoubleFunction<String> parser) {
        Map<String, Double> numbers = new LinkedHashMap<>();
        try {
            values.forEach(value -> numbers.put(value, parser.applyAsDouble(value)));
        } catch (IllegalArgumentException otherKind) {
            return Optional.empty();
        }
        return Optional.of(new NumericAxis(
                path,
                SYMBOLS.getOrDefault(unit, unit),
                ImmutableMap.copyOf(numbers.entrySet().stream()
                        .sorted(Map.Entry.comparingByValue())
                        .toList())));
    }

    private static String unitOf(String text) {
        Matcher unit = UNIT.matcher(text);
        return unit.find() ? unit.group() : "";
    }

    private static BigDecimal read(String text, String unit) {
        BigDecimal number =
                text.endsWith(unit) ? NumberText.read(text.substring(0, text.length() - unit.length())) : null;
        if (number == null || !Double.isFinite(number.doubleValue())) {
            throw new IllegalArgumentException("value=" + text + " must be a number with unit=" + unit);
        }
        return number;
    }
}
