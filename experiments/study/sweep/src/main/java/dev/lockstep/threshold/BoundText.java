package dev.lockstep.threshold;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MICRO;
import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;

import dev.lockstep.data.ByteSize;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.protocol.Metric;
import java.util.function.DoubleSupplier;
import java.util.regex.Pattern;

/** Parses bounds. A metric that is printed as a plain number also accepts a size or a duration, if it is one. */
final class BoundText {

    private static final double MEBIBYTE = 1 << 20;
    private static final Pattern ENDS_IN_UNIT = Pattern.compile(".*\\p{L}");
    private static final Pattern IN_MEBIBYTES = Pattern.compile(".*(_mib([_.].*)?|Mebibytes)");

    private BoundText() {}

    /**
     * Returns a bound in the unit of its metric.
     *
     * @param threshold the option and the full threshold, for error messages
     * @throws InvalidInputException if the bound is malformed
     */
    static double parse(String threshold, String bound, ThresholdMeasure measure, Metric metric) {
        String name = metric.name();
        if (measure.unit() == Unit.NUMBER && ENDS_IN_UNIT.matcher(bound).matches()) {
            if (metric.unit() == Metric.Unit.BYTES || name.contains("BytesPer")) {
                return size(threshold, bound);
            } else if (IN_MEBIBYTES.matcher(name).matches()) {
                return size(threshold, bound) / MEBIBYTE;
            } else if (name.endsWith("_us") || name.contains("MicrosPer")) {
                return nanos(threshold, bound) / NANOS_PER_MICRO;
            } else if (name.endsWith("_ms") || name.endsWith("_ms_per_second")) {
                return nanos(threshold, bound) / NANOS_PER_MILLI;
            } else if (name.endsWith("_seconds")) {
                return Unit.SECONDS.parse(threshold, bound, true, false);
            }
        }
        return measure.unit().parse(threshold, bound, measure.isCanonicalName(), metric.unit() == Metric.Unit.RATIO);
    }

    private static double size(String threshold, String bound) {
        return explained(threshold, () -> (double) ByteSize.parse(bound).bytes());
    }

    private static double nanos(String threshold, String bound) {
        return explained(threshold, () -> (double) DurationText.parse(bound).toNanos());
    }

    private static double explained(String threshold, DoubleSupplier parser) {
        try {
            return parser.getAsDouble();
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(threshold + ": " + e.getMessage(), e);
        }
    }
}
