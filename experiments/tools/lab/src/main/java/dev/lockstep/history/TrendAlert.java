package dev.lockstep.history;

/**
 * An anomaly in one period of a trend.
 *
 * @param rule the rule that fired
 * @param from the first day of the period
 * @param measure the metric's name
 * @param value the metric's mean in the period
 * @param reference the value it is compared with: the previous period's mean, the mean latency, or the rule's threshold
 */
public record TrendAlert(Rule rule, String from, String measure, double value, double reference) {

    /** The alert rules. */
    public enum Rule {
        /** The p95 latency is more than twice the mean, which indicates a long tail. */
        OUTLIERS,
        /** A metric is more than 20% worse than in the previous period. */
        WORSE,
        /**
         * A metric with no known better direction differs from the previous period by more than 20%, or a measured cost
         * rose together with the messages per operation.
         */
        CHANGED,
        /** More than 1% of operations failed. */
        ERRORS,
        /**
         * The fraction of runs that report a metric fell by more than 20%. The value and the reference are those
         * fractions.
         */
        MISSING,
        /**
         * A metric would be {@link #WORSE} or {@link #CHANGED}, but the runtime revision has changed and the runs differ, so the
         * simulator may be the cause.
         */
        REVISION
    }
}
