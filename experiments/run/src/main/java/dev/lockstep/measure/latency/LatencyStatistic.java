package dev.lockstep.measure.latency;

import dev.lockstep.measure.LatencySummary;
import dev.lockstep.node.Internal;

/** The statistics of a {@link LatencySummary} that are metrics. */
@Internal
public enum LatencyStatistic {
    MEAN("latencyMeanMillis", 100),
    DEVIATION("latencyDeviationMillis", 100),
    P50("latencyP50Millis", 50),
    P75("latencyP75Millis", 75),
    P90("latencyP90Millis", 90),
    P95("latencyP95Millis", 95),
    P99("latencyP99Millis", 99),
    P999("latencyP999Millis", 99.9),
    P9999("latencyP9999Millis", 99.99),
    MAX("latencyMaxMillis", 100);

    private final String metric;
    private final double highestPercentile;

    LatencyStatistic(String metric, double highestPercentile) {
        this.metric = metric;
        this.highestPercentile = highestPercentile;
    }

    public String metric() {
        return metric;
    }

    /** Returns the rank of the slowest of {@code count} requests on whose latency the statistic depends. */
    public long highestRank(long count) {
        return RecordedLatencies.rank(highestPercentile, count);
    }

    /** Returns the budget of an upper bound on this statistic, for at most {@code count} requests. */
    public ErrorBudget budget(double boundMillis, long count) {
        return switch (this) {
            case MEAN -> new ErrorBudget(millis -> millis, boundMillis * count);
            case DEVIATION -> new ErrorBudget(millis -> 0, 0);
            default -> budget(highestPercentile, boundMillis, count);
        };
    }

    static ErrorBudget budget(double percent, double boundMillis, long count) {
        return new ErrorBudget(
                millis -> millis > boundMillis ? 1 : 0, (double) (count - RecordedLatencies.rank(percent, count)));
    }

    /** Returns the value in milliseconds. */
    public double of(LatencySummary latency) {
        return switch (this) {
            case MEAN -> latency.meanMillis();
            case DEVIATION -> latency.deviationMillis();
            case P50 -> latency.p50Millis();
            case P75 -> latency.p75Millis();
            case P90 -> latency.p90Millis();
            case P95 -> latency.p95Millis();
            case P99 -> latency.p99Millis();
            case P999 -> latency.p999Millis();
            case P9999 -> latency.p9999Millis();
            case MAX -> latency.maxMillis();
        };
    }
}
