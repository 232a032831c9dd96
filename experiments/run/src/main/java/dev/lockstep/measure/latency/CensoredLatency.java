package dev.lockstep.measure.latency;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;

import dev.lockstep.measure.LatencySummary;
import dev.lockstep.protocol.LowerBound;
import java.util.Collection;
import java.util.Optional;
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
 * @param unserved the waits of the unserved requests
 * @param inFlight the waits of the requests in flight
 */
public record CensoredLatency(
        LatencySummary summary,
        SortedSet<String> lowerBounds,
        RecordedLatencies served,
        RecordedLatencies unserved,
        RecordedLatencies inFlight) {

    /** Summarizes the latencies of the served requests and the waits of the others, in nanoseconds. */
    public static CensoredLatency of(RecordedLatencies served, RecordedLatencies unserved, RecordedLatencies inFlight) {
        LatencySample all = decided(served, unserved);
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
        return new CensoredLatency(raised, lowerBounds, served, unserved, inFlight);
    }

    /** Returns the latency of the requests of all parts. */
    static CensoredLatency merged(Collection<CensoredLatency> parts) {
        LatencySample served = new LatencySample();
        LatencySample unserved = new LatencySample();
        LatencySample inFlight = new LatencySample();
        for (CensoredLatency part : parts) {
            part.served.forEach(served::add);
            part.unserved.forEach(unserved::add);
            part.inFlight.forEach(inFlight::add);
        }
        return of(served.recorded(), unserved.recorded(), inFlight.recorded());
    }

    /** Returns any percentile, by the rules of those in the summary. It is empty if no request was served or unserved. */
    public Optional<Number> percentileMillis(double percent) {
        if (summary.count() == 0) {
            return Optional.empty();
        }
        LatencySample all = decided(served, unserved);
        long nanos = all.recorded().percentileNanos(percent);
        inFlight.forEach(all::add);
        double millis = Math.max(nanos, all.recorded().percentileNanos(percent)) / NANOS_PER_MILLI;
        return Optional.of(LowerBound.when(RecordedLatencies.rank(percent, summary.count()) > served.count(), millis));
    }

    private static LatencySample decided(RecordedLatencies served, RecordedLatencies unserved) {
        LatencySample decided = new LatencySample();
        served.forEach(decided::add);
        unserved.forEach((waitNanos, count) -> decided.add(Math.max(waitNanos, served.maxNanos()), count));
        return decided;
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
