package dev.lockstep.threshold;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.data.NumberText;
import dev.lockstep.data.ShareText;
import dev.lockstep.protocol.Metric;
import java.math.BigDecimal;

/** The unit of a metric, which determines how its bounds are written. */
public enum Unit {
    /** Milliseconds. A bound is written as a duration. */
    MILLIS(1e-6, "must be a duration with a unit, such as 500ms"),
    /** Seconds. A bound is written as a duration. */
    SECONDS(1e-9, "must be a duration with a unit, such as 1.5s"),
    /** A fraction. A bound is written as a percentage or as a fraction of 1. */
    SHARE(1, ShareText.ALLOWED),
    /** Any other unit. A bound is written as a plain number. */
    NUMBER(1, "must be a number");

    private static final double MILLIS_PER_SECOND = 1e3;
    private static final double PERCENT = 100;

    private final double perNano;
    private final String allowed;

    Unit(double perNano, String allowed) {
        this.perNano = perNano;
        this.allowed = allowed;
    }

    /** Returns the unit in which the bounds of a metric are written. */
    static Unit of(Metric metric) {
        return switch (metric.unit()) {
            case MILLIS -> MILLIS;
            case SECONDS -> SECONDS;
            case FRACTION, RATIO -> SHARE;
            case COUNT, BYTES, PER_SECOND, NUMBER -> NUMBER;
        };
    }

    /**
     * Parses a bound.
     *
     * @param threshold the option and the full threshold, for error messages
     * @param isCanonicalName whether the metric name implies the unit, which makes a bare number unambiguous
     * @param isRatio whether a fraction may be negative or exceed 100%
     */
    double parse(String threshold, String bound, boolean isCanonicalName, boolean isRatio) {
        boolean isTime = this == MILLIS || this == SECONDS;
        try {
            if (this == SHARE) {
                return isRatio ? ShareText.parseChange("bound", bound) : ShareText.parse("bound", bound);
            }
            BigDecimal number = isTime && !isCanonicalName ? null : NumberText.read(bound);
            if (number != null && Double.isFinite(number.doubleValue())) {
                return number.doubleValue();
            }
            if (isTime) {
                return DurationText.parse(bound).toNanos() * perNano;
            }
            throw new IllegalArgumentException("bound=" + bound + " " + allowed + NumberText.hint(bound));
        } catch (IllegalArgumentException e) {
            String rejection = String.valueOf(e.getMessage());
            int hint = rejection.indexOf("; write ");
            throw new InvalidInputException(
                    threshold + ": the bound " + bound + " " + allowed + (hint < 0 ? "" : rejection.substring(hint)),
                    e);
        }
    }

    /** Formats a value with its unit. */
    String text(double value) {
        return switch (this) {
            case MILLIS -> NumberFormats.fixedOrSmall(value, 2) + "ms";
            case SECONDS -> NumberFormats.fixedOrSmall(value, 3) + "s";
            case SHARE -> NumberFormats.fixedOrSmall(100 * value, 3) + "%";
            case NUMBER -> NumberFormats.fixedOrSmall(value, value == Math.rint(value) ? 0 : 3);
        };
    }

    /**
     * Formats a value in a convenient unit with the given number of significant digits, such as {@code 1.36 s} or
     * {@code 99.5 %}.
     */
    String humanReadable(double value, int digits) {
        return switch (this) {
            case MILLIS -> time(value / MILLIS_PER_SECOND, digits);
            case SECONDS -> time(value, digits);
            case SHARE -> NumberFormats.significant(PERCENT * value, digits) + " %";
            case NUMBER -> NumberFormats.significant(value, digits);
        };
    }

    private static String time(double seconds, int digits) {
        double size = Math.abs(seconds);
        if (size >= 1 || size == 0) {
            return NumberFormats.significant(seconds, digits) + " s";
        }
        return size >= 1 / MILLIS_PER_SECOND
                ? NumberFormats.significant(MILLIS_PER_SECOND * seconds, digits) + " ms"
                : NumberFormats.significant(MILLIS_PER_SECOND * MILLIS_PER_SECOND * seconds, digits) + " us";
    }
}
