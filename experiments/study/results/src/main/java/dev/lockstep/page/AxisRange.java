package dev.lockstep.page;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;

/** The ends of a numeric axis. The data decide an infinite one. */
@Internal
public record AxisRange(double min, double max) {
    public static final AxisRange OF_DATA = new AxisRange(Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);

    public AxisRange {
        if (!(min < max)) {
            throw new InvalidInputException("min=" + min + " must be below max=" + max);
        }
    }

    /** Returns whether a value lies beyond an end. NaN does not. */
    public boolean hides(double value) {
        return value < min || value > max;
    }

    /** Rejects a range that a logarithmic axis cannot have. */
    public void requirePositive() {
        double lowest = Double.isFinite(min) ? min : max;
        if (lowest <= 0) {
            throw new InvalidInputException("the range of a logarithmic axis must be above 0, but includes " + lowest);
        }
    }

    /** Returns a copy that takes its open ends from another range, unless nothing would lie between them. */
    public AxisRange or(AxisRange other) {
        double low = Double.isFinite(min) ? min : other.min;
        double high = Double.isFinite(max) ? max : other.max;
        return low < high ? new AxisRange(low, high) : this;
    }
}
