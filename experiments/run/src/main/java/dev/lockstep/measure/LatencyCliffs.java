package dev.lockstep.measure;

import dev.lockstep.node.Internal;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;

/** Finds the percentiles of one run's latency that would jump if a few more or fewer requests were slow. */
@Internal
public final class LatencyCliffs {
    /** Latencies that differ by more than this factor are on different sides of a cliff. */
    private static final double CLIFF_RATIO = 2;

    /** The number of slow requests is roughly Poisson, so its square root has a standard deviation of 0.5. This is three. */
    private static final double REACH = 1.5;

    private final LatencySummary latency;
    private final long served;
    private final DoubleUnaryOperator percentileMillis;

    private LatencyCliffs(LatencySummary latency, long served, DoubleUnaryOperator percentileMillis) {
        this.latency = latency;
        this.served = served;
        this.percentileMillis = percentileMillis;
    }

    /**
     * Returns the height in milliseconds of the cliff next to each percentile that has one.
     *
     * @param histogram the latencies of the served requests, encoded for {@link LatencyHistogram}; may be empty
     */
    public static Map<LatencyStatistic, Double> of(LatencySummary latency, String histogram) {
        if (histogram.isEmpty() || isNarrow(latency)) {
            return new EnumMap<>(LatencyStatistic.class);
        }
        LatencyHistogram served = LatencyHistogram.parse(histogram);
        return new LatencyCliffs(latency, served.count(), served::percentileMillis).heights();
    }

    static Map<LatencyStatistic, Double> of(LatencySummary latency, RecordedLatencies served) {
        return isNarrow(latency)
                ? new EnumMap<>(LatencyStatistic.class)
                : new LatencyCliffs(latency, served.count(), percent -> served.percentileNanos(percent) / 1e6)
                        .heights();
    }

    private static boolean isNarrow(LatencySummary latency) {
        return latency.maxMillis() <= CLIFF_RATIO * latency.minMillis();
    }

    private Map<LatencyStatistic, Double> heights() {
        Map<LatencyStatistic, Double> heights = new EnumMap<>(LatencyStatistic.class);
        for (LatencyStatistic statistic : EnumSet.range(LatencyStatistic.P50, LatencyStatistic.MAX)) {
            double root = Math.sqrt((double) latency.count() - statistic.highestRank(latency.count()));
            double fewer = Math.max(0, root - REACH);
            double more = root + REACH;
            double high = exceededBy(fewer * fewer);
            double low = exceededBy(more * more);
            double value = statistic.of(latency);
            if (high > CLIFF_RATIO * value || value > CLIFF_RATIO * low) {
                // whole microseconds, so that a stored sweep has the same value
                heights.put(statistic, Math.rint(1e3 * Math.max(high - value, value - low)) / 1e3);
            }
        }
        return heights;
    }

    /** Returns the latency that a number of requests exceed. Unserved requests rank slowest. */
    private double exceededBy(double requests) {
        long rank = Math.max(1, latency.count() - (long) requests);
        return rank > served ? latency.maxMillis() : percentileMillis.applyAsDouble(100 * (rank - 0.5) / served);
    }
}
