package dev.lockstep.measure;

import java.util.SortedSet;
import java.util.TreeSet;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/**
 * The latency of requests of which some were not served.
 *
 * <p>An unserved request ranks slowest, and counts with its wait until the end of the run. A request in flight is neither served
 * nor unserved, so its wait can only raise a statistic.
 *
 * @param lowerBounds the names of the metrics whose true value is higher
 */
record CensoredLatency(LatencySummary summary, SortedSet<String> lowerBounds) {
    /** Requests in flight that raise a statistic by more than this factor are stalled, and not merely recent. */
    private static final double STALLED = 2;

    /** Summarizes the latencies of the served requests and the waits of the others, in nanoseconds. */
    static CensoredLatency of(Histogram served, Histogram unserved, Histogram inFlight) {
        Histogram all = served.copy();
        all.setAutoResize(true);
        for (HistogramIterationValue wait : unserved.recordedValues()) {
            all.recordValueWithCount(
                    Math.max(wait.getValueIteratedTo(), served.getMaxValue()), wait.getCountAtValueIteratedTo());
        }
        LatencySummary decided = LatencySummary.of(all);
        all.add(inFlight);
        LatencySummary raised = inFlight.getTotalCount() == 0 || decided.count() == 0
                ? decided
                : higher(decided, LatencySummary.of(all));

        SortedSet<String> lowerBounds = new TreeSet<>();
        for (LatencyStatistic statistic : LatencyStatistic.values()) {
            boolean isUnserved = statistic.highestRank(decided.count()) > served.getTotalCount();
            if (isUnserved || statistic.of(raised) > STALLED * statistic.of(decided)) {
                lowerBounds.add(statistic.metric());
            }
        }
        return new CensoredLatency(raised, lowerBounds);
    }

    private static LatencySummary higher(LatencySummary decided, LatencySummary all) {
        // short waits would widen the spread too
        LatencySummary spread = all.meanMillis() > decided.meanMillis() ? all : decided;
        return new LatencySummary(
                decided.count(),
                spread.meanMillis(),
                spread.deviationMillis(),
                decided.minMillis(),
                Math.max(decided.p50Millis(), all.p50Millis()),
                Math.max(decided.p75Millis(), all.p75Millis()),
                Math.max(decided.p90Millis(), all.p90Millis()),
                Math.max(decided.p95Millis(), all.p95Millis()),
                Math.max(decided.p99Millis(), all.p99Millis()),
                Math.max(decided.p999Millis(), all.p999Millis()),
                Math.max(decided.p9999Millis(), all.p9999Millis()),
                all.maxMillis(),
                spread.outlierShare());
    }
}
