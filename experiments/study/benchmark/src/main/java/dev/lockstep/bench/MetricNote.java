package dev.lockstep.bench;

import dev.lockstep.node.Internal;

/**
 * A note on a baseline comparison that the means of a metric do not convey.
 *
 * @param measure the name of the metric
 * @param kind the reason for the note
 * @param before the number of compared seeds with a value in the baseline
 * @param now the number of compared seeds with a value in the current runs
 */
public record MetricNote(String measure, Kind kind, int before, int now) {

    /** The reason for a note. */
    public enum Kind {
        /** Fewer seeds have a value than in the baseline. This is a regression. */
        MISSING,
        /** The baseline has no value. */
        NEW,
        /** The means cover only the seeds that have a value on both sides. */
        PARTIAL,
        /** The baseline used a different definition of the metric, so it is at most compared with {@code wholeRun.NAME}. */
        REDEFINED,
        /**
         * The metric changed by more than the threshold and has no registered direction. This counts as a regression.
         */
        UNKNOWN_DIRECTION,
        /**
         * The mean is worse by more than the threshold, but the change is not consistent across seeds. Or the confidence interval
         * includes a regression of twice the threshold.
         */
        INCONCLUSIVE,
        /** Other processes interfered with a real run on either side, so a change of this timing is inconclusive. */
        INTERFERENCE,
        /** Some values are only lower bounds. The note counts the other seeds; fewer than in the baseline are a regression. */
        LOWER_BOUND,
        /**
         * A run has changed, and its value cannot be compared: the baseline lacks it or has another definition, or it is only a
         * lower bound. This could hide a regression, so it fails the case.
         */
        NOT_COMPARED
    }

    /** Returns whether seeds have lost their value, or now have only a lower bound of it. */
    @Internal
    public boolean losesValues() {
        return kind == Kind.MISSING || (kind == Kind.LOWER_BOUND && now < before);
    }
}
