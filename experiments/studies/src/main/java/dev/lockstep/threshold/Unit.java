package dev.lockstep.threshold;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.FigureText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberText;
import dev.lockstep.data.ShareText;
import dev.lockstep.protocol.Metric;
import java.math.BigDecimal;
import java.util.Locale;

/** What figures are counted in, and how bounds for them are written. */
public enum Unit {
    /** Milliseconds; a bound is a duration. */
    MILLIS(1e-6, "must be a duration with a unit, such as 500ms"),
    /** Seconds; a bound is a duration. */
    SECONDS(1e-9, "must be a duration with a unit, such as 1.5s"),
    /** A part of 1; a bound is a percentage, or a part of 1. */
    SHARE(1, ShareText.ALLOWED),
    /** Anything else; a bound is a number. */
    NUMBER(1, "must be a number");

    private static final double MILLIS_PER_SECOND = 1e3;
    private static final double PERCENT = 100;

    private final double perNano;
    private final String allowed;

    Unit(double perNano, String allowed) {
        this.perNano = perNano;
        this.allowed = allowed;
    }

    /** How the bounds of a metric are written. */
    static Unit of(Metric metric) {
        return switch (metric.unit()) {
            case MILLIS -> MILLIS;
            case SECONDS -> SECONDS;
            case FRACTION, RATIO -> SHARE;
            case COUNT, BYTES, PER_SECOND, NUMBER -> NUMBER;
        };
    }

    /**
     * Reads a bound.
     *
     * @param threshold the whole text and the option that it was given with, for messages
     * @param isNamed whether the name of the figure says the unit, so that a bare number is clear
     * @param isRatio whether a share may be negative or above 100 %
     */
    double parse(String threshold, String bound, boolean isNamed, boolean isRatio) {
        boolean isTime = this == MILLIS || this == SECONDS;
        try {
            if (this == SHARE) {
                return isRatio ? ShareText.parseChange("bound", bound) : ShareText.parse("bound", bound);
            }
            BigDecimal number = isTime && !isNamed ? null : NumberText.read(bound);
            if (number != null && Double.isFinite(number.doubleValue())) {
                return number.doubleValue();
            }
            if (isTime) {
                return DurationText.parse(bound).toNanos() * perNano;
            }
            throw new IllegalArgumentException("bound=" + bound + " " + allowed + NumberText.hint(bound));
        } catch (IllegalArgumentException e) {
            String refusal = String.valueOf(e.getMessage());
            int hint = refusal.indexOf("; write ");
            throw new InvalidInputException(
                    threshold + ": the bound " + bound + " " + allowed + (hint < 0 ? "" : refusal.substring(hint)), e);
        }
    }

    /** A figure with its unit. */
    String text(double value) {
        return switch (this) {
            case MILLIS -> String.format(Locale.ROOT, "%,.2fms", value);
            case SECONDS -> String.format(Locale.ROOT, "%,.3fs", value);
            case SHARE -> String.format(Locale.ROOT, "%.3f%%", 100 * value);
            case NUMBER -> String.format(Locale.ROOT, value == Math.rint(value) ? "%,.0f" : "%,.3f", value);
        };
    }

    /** A figure as people say it, with so many digits that count: {@code 1.36 s}, {@code 99.5 %}. */
    String spoken(double value, int digits) {
        return switch (this) {
            case MILLIS -> time(value / MILLIS_PER_SECOND, digits);
            case SECONDS -> time(value, digits);
            case SHARE -> FigureText.significant(PERCENT * value, digits) + " %";
            case NUMBER -> FigureText.significant(value, digits);
        };
    }

    private static String time(double seconds, int digits) {
        double size = Math.abs(seconds);
        if (size >= 1 || size == 0) {
            return FigureText.significant(seconds, digits) + " s";
        }
        return size >= 1 / MILLIS_PER_SECOND
                ? FigureText.significant(MILLIS_PER_SECOND * seconds, digits) + " ms"
                : FigureText.significant(MILLIS_PER_SECOND * MILLIS_PER_SECOND * seconds, digits) + " us";
    }
}
