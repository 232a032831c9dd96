package dev.lockstep.threshold;

import org.jspecify.annotations.Nullable;

/**
 * The worst observed value of a metric, together with its bound.
 *
 * @param measure the metric name used in the threshold
 * @param unit the unit of the value and the bound
 * @param value the worst value over all runs; null if any run lacked the metric
 * @param relation {@code at most}, {@code under}, {@code at least}, {@code over} or {@code exactly}
 * @param bound the bound
 */
public record BoundedFigure(
        String measure, Unit unit, @Nullable Double value, String relation, double bound) {

    /** The default number of significant digits. Values very close to the bound get more. */
    private static final int DIGITS = 4;

    private static final int MAX_DIGITS = 15;

    /** Formats the value with its unit, using enough digits to distinguish it from the bound. */
    public String valueText() {
        if (value == null) {
            return "no value";
        }
        int digits = DIGITS;
        while (digits < MAX_DIGITS && value != bound && text(value, digits).equals(boundText())) {
            digits++;
        }
        return text(value, digits);
    }

    /** Formats the bound with its unit. */
    public String boundText() {
        return text(bound, MAX_DIGITS);
    }

    private String text(double number, int digits) {
        return unit.humanReadable(number, digits);
    }
}
