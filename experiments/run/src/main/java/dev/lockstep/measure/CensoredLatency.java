package dev.lockstep.measure;

import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The latency of requests of which some were not served.
 *
 * <p>An unserved request ranks slowest, and counts with its wait until the end of the run. A request in flight is neither served
 * nor unserved, so its wait can raise a statistic, but never makes it a lower bound.
 *
 * @param lowerBounds the names of the metrics whose true value is higher
 * @param served the latencies of the served requests
 */
record CensoredLatency(LatencySummary summary, SortedSet<String> lowerBounds, RecordedLatencies served) {

    /** Summarizes the latencies of the served requests and the waits of the others, in nanoseconds. */
    static CensoredLatency of(RecordedLatencies served, RecordedLatencies unserved, RecordedLatencies inFlight) {
        LatencySample all = new LatencySample();
        served.forEach(all::add);
        unserved.forEach((waitNanos, count) -> all.add(Math.max(waitNanos, served.maxNanos()), count));
        LatencySummary decided = all.summary();
        inFlight.forEach(all::add);
        LatencySummary raised =
                inFlight.count() == 0 || decided.count() == 0 ? decided : higher(decided, all.summary());

        SortedSet<String> lowerBounds = new TreeSet<>();
        for (LatencyStatistic statistic : LatencyStatistic.values()) {
            if (statistic.highestRank(decided.count()) > served.count()) {
                lowerBounds.add(statistic.metric());
            }
        }
        return new CensoredLatency(raised, lowerBounds, served);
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
