package dev.lockstep.bench;

/**
 * What the means alone do not show about a metric compared with its baseline.
 *
 * @param measure the name of the metric
 * @param kind what is special about it
 * @param before the number of compared seeds with a value in the baseline
 * @param now the number of compared seeds with a value now
 */
public record MetricNote(String measure, Kind kind, int before, int now) {

    /** What is special about a metric. */
    public enum Kind {
        /** Fewer seeds have a value than in the baseline. This is a regression. */
        MISSING,
        /** The baseline has no value. */
        NEW,
        /** The means cover only the seeds that have a value on both sides. */
        PARTIAL,
        /** The baseline was measured by another definition, so the values are not compared. */
        REDEFINED,
        /** It changed beyond the threshold and has no registered direction. This counts as a regression. */
        UNKNOWN_DIRECTION,
        /** The mean is worse beyond the threshold, but the seeds disagree. */
        INCONCLUSIVE
    }
}
