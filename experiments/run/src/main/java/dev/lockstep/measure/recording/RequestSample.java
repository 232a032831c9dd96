package dev.lockstep.measure.recording;

import dev.lockstep.measure.latency.CensoredLatency;
import dev.lockstep.measure.latency.LatencyCliffs;
import dev.lockstep.measure.latency.LatencyPercentile;
import dev.lockstep.measure.latency.LatencySample;
import dev.lockstep.measure.latency.LatencyStatistic;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Metric;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Computes the throughput, success and latency of any set of requests, with the definitions of the measurement window. */
@Internal
public final class RequestSample {
    public static final String THROUGHPUT = "operationsPerSecond";
    public static final String FAILED = "failedShare";
    private static final String SUCCEEDED = "succeededShare";
    private static final String ABANDONED = "abandonedShare";

    private final LatencySample served = new LatencySample();
    private final LatencySample unserved = new LatencySample();
    private final LatencySample inFlight = new LatencySample();
    private long completions;
    private long succeeded;
    private long failed;
    private long abandoned;
    private long overdue;

    /** Returns whether {@link #values} can contain a metric. */
    public static boolean computes(Metric metric) {
        return List.of(THROUGHPUT, FAILED, SUCCEEDED, ABANDONED).contains(metric.name())
                || LatencyPercentile.of(metric)
                        .filter(percentile -> percentile.access() == null)
                        .isPresent()
                || Stream.of(LatencyStatistic.values())
                        .anyMatch(statistic -> statistic.metric().equals(metric.name()));
    }

    /** Counts a success towards throughput, whenever it was requested. */
    public void countCompletion() {
        completions++;
    }

    /** Adds a request. One that was not served counts with its wait until the end of the run. */
    public void add(RecordedRequest request, long runEndNanos) {
        long waitNanos = Math.max(0, request.endNanos() - request.startNanos());
        switch (request.ending()) {
            case SUCCEEDED -> succeeded++;
            case FAILED -> failed++;
            case ABANDONED -> abandoned++;
            case OVERDUE -> overdue++;
            case IN_FLIGHT -> {}
        }
        switch (request.ending()) {
            case SUCCEEDED -> served.add(waitNanos);
            case IN_FLIGHT -> inFlight.add(waitNanos);
            case OVERDUE -> unserved.add(waitNanos);
            case FAILED, ABANDONED -> unserved.add(Math.max(waitNanos, runEndNanos - request.startNanos()));
        }
    }

    public long overdue() {
        return overdue;
    }

    /** Returns the metrics that have a value, for a period of this length. The percentiles must be those of all requests. */
    public Map<String, Number> values(double seconds, List<LatencyPercentile> percentiles) {
        Map<String, Number> values = new HashMap<>();
        if (seconds > 0) {
            values.put(THROUGHPUT, completions / seconds);
        }
        double decided = (double) succeeded + failed + abandoned + overdue;
        if (decided > 0) {
            values.put(SUCCEEDED, succeeded / decided);
            values.put(FAILED, (decided - succeeded) / decided);
            values.put(ABANDONED, abandoned / decided);
            CensoredLatency latency = latency();
            for (LatencyStatistic statistic : LatencyStatistic.values()) {
                boolean isBound = latency.lowerBounds().contains(statistic.metric());
                values.put(statistic.metric(), LowerBound.when(isBound, statistic.of(latency.summary())));
            }
            for (LatencyPercentile percentile : percentiles) {
                latency.percentileMillis(percentile.percent().doubleValue())
                        .ifPresent(value -> values.put(percentile.name(), value));
            }
        }
        return values;
    }

    /** Returns the height in milliseconds of the cliff next to each latency percentile that has one. */
    public Map<String, Double> cliffs(List<LatencyPercentile> percentiles) {
        if (succeeded == 0) {
            return Map.of();
        }
        CensoredLatency latency = latency();
        Map<String, Double> heights = new HashMap<>();
        LatencyCliffs.of(latency.summary(), latency.served())
                .forEach((statistic, height) -> heights.put(statistic.metric(), height));
        for (LatencyPercentile percentile : percentiles) {
            LatencyCliffs.at(percentile.percent().doubleValue(), latency)
                    .ifPresent(height -> heights.put(percentile.name(), height));
        }
        return heights;
    }

    private CensoredLatency latency() {
        return CensoredLatency.of(served.recorded(), unserved.recorded(), inFlight.recorded());
    }
}
