package dev.lockstep.bench;

import dev.lockstep.metric.Grader;
import dev.lockstep.protocol.Metric;

/**
 * How much worse than its baseline a metric may become.
 *
 * @param fraction of the baseline's value
 * @param isOfShortfall whether it applies to the shortfall of a fraction that should be 1. An availability that falls from 0.99 to
 *     0.95 is only 4 % lower, but five times as many requests fail
 * @param error what the runs themselves cannot resolve, in the unit of the metric
 */
record Tolerance(Metric metric, double fraction, boolean isOfShortfall, double error) {
    /** The tolerance of a fraction is taken of at least this much, so that one more failed request is no regression. */
    private static final double MIN_SHORTFALL = 0.02;

    /** Returns the tolerated change of a value, in the unit of the metric. */
    double amount(double before) {
        return relativeTo(before) * Grader.scale(metric, before) + error;
    }

    /** Returns whether a change is beyond the tolerance, and not known to be an improvement. */
    boolean isExceeded(double before, double now) {
        Grader.Rating rating = Grader.rate(metric, before, now, relativeTo(before));
        return (rating == Grader.Rating.WORSE || rating == Grader.Rating.UNRATED) && Math.abs(now - before) > error;
    }

    /** Returns how much worse a change is, which is negative for an improvement. */
    double loss(double change) {
        return Grader.isDirected(metric)
                ? -Grader.gain(metric.direction() == Metric.Direction.HIGHER, change)
                : Math.abs(change);
    }

    private double relativeTo(double before) {
        boolean isNearOne =
                metric.unit() == Metric.Unit.FRACTION && metric.direction() == Metric.Direction.HIGHER && before > 0.5;
        return isOfShortfall && isNearOne ? fraction * Math.max(1 - before, MIN_SHORTFALL) / before : fraction;
    }
}
