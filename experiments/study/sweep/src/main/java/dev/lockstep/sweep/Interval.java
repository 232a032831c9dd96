package dev.lockstep.sweep;

import dev.lockstep.node.Internal;

/**
 * A 95% confidence interval.
 *
 * @param low the lower limit
 * @param high the upper limit
 */
public record Interval(double low, double high) {

    /** Returns a value with this interval. It is not centered, so it is written as a wider one that is clamped to its ends. */
    @Internal
    public Estimate around(double value, long runs) {
        return new Estimate(runs, value, null, 1.001 * Math.max(high - value, value - low), low, high);
    }
}
