package dev.lockstep.bench;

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
        /** The baseline used a different definition of the metric, so the values are not compared. */
        REDEFINED,
        /**
         * The metric changed by more than the threshold and has no registered direction. This counts as a regression.
         */
        UNKNOWN_DIRECTION,
        /** The mean is worse by more than the threshold, but the change is not consistent across seeds. */
        INCONCLUSIVE,
        /** Other processes interfered with a real run on either side, so a change of this timing is inconclusive. */
        INTERFERENCE
    }
}
