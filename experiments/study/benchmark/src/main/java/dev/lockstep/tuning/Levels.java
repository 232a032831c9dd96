package dev.lockstep.tuning;

import com.google.common.primitives.Doubles;
import dev.lockstep.control.search.Domain;
import dev.lockstep.control.search.ValueKind;
import dev.lockstep.data.ByteSize;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The values that the search can give to a parameter, and their coordinates in a model. A range maps to about 0..1 on a
 * logarithmic scale, and a list of numbers, durations or sizes by rank. The values of other lists are unordered: their
 * coordinates only tell them apart.
 */
final class Levels {

    private final List<String> values;
    private final boolean isOrdered;
    private final ToDoubleFunction<String> coordinate;

    private Levels(List<String> values, boolean isOrdered, ToDoubleFunction<String> coordinate) {
        this.values = values;
        this.isOrdered = isOrdered;
        this.coordinate = coordinate;
    }

    static Levels of(Parameter parameter) {
        Domain domain = parameter.domain();
        return domain instanceof Domain.Range range
                ? ofRange(range)
                : ofList(domain.samples().stream().distinct().toList());
    }

    private static Levels ofRange(Domain.Range range) {
        ToDoubleFunction<String> number = text -> number(range.scale().parse(text));
        int finest = range.neighborhoods() - 1;
        List<String> values = range.samples().stream()
                .flatMap(value -> Stream.concat(Stream.of(value), range.neighbors(value, finest).stream()))
                .distinct()
                .sorted(Comparator.comparingDouble(number))
                .toList();
        // 0 has no logarithm, so it counts as a quarter of the next value.
        double low = range.low() > 0 ? range.low() : number.applyAsDouble(values.get(1)) / 2;
        double width = StrictMath.log(range.high() / low);
        return new Levels(
                values, true, text -> StrictMath.log(Math.max(low / 2, number.applyAsDouble(text)) / low) / width);
    }

    private static Levels ofList(List<String> choices) {
        if (choices.size() < 2 || choices.stream().anyMatch(choice -> Double.isNaN(magnitude(choice)))) {
            return new Levels(choices, false, choices::indexOf);
        }
        List<String> values = choices.stream()
                .sorted(Comparator.comparingDouble(Levels::magnitude))
                .toList();
        List<Double> magnitudes = values.stream().map(Levels::magnitude).toList();
        return new Levels(values, true, text -> {
            int rank = magnitudes.indexOf(magnitude(text));
            return rank < 0 ? Double.NaN : rank / (values.size() - 1.0);
        });
    }

    /** Returns the value of a number, duration or size, or NaN for other text. */
    static double magnitude(String text) {
        OptionalLong nanos = ValueKind.DURATION.parse(text);
        if (nanos.isPresent()) {
            return number(nanos);
        }
        Double number = Doubles.tryParse(text);
        try {
            return number != null ? number : (double) ByteSize.parse(text).bytes();
        } catch (IllegalArgumentException notASize) {
            return Double.NaN;
        }
    }

    private static double number(OptionalLong parsed) {
        return parsed.isPresent() ? (double) parsed.getAsLong() : Double.NaN;
    }

    /** Returns the values, in ascending order if they have one. */
    List<String> values() {
        return values;
    }

    /** Returns whether the distance between two coordinates has a meaning. */
    boolean isOrdered() {
        return isOrdered;
    }

    /** Returns the coordinate of a value, or NaN if it has none, such as an initial value that an ordered list omits. */
    double coordinate(String value) {
        return coordinate.applyAsDouble(value);
    }

    /** Returns the coordinates of {@link #values}. */
    double[] coordinates() {
        return values.stream().mapToDouble(coordinate).toArray();
    }
}
