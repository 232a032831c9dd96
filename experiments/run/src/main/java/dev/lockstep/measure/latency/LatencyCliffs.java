package dev.lockstep.measure.latency;

import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.node.Internal;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.OptionalDouble;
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

    private LatencyCliffs(LatencySummary latency, RecordedLatencies served) {
        this(latency, served.count(), percent -> served.percentileNanos(percent) / 1e6);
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

    public static Map<LatencyStatistic, Double> of(LatencySummary latency, RecordedLatencies served) {
        return isNarrow(latency) ? new EnumMap<>(LatencyStatistic.class) : new LatencyCliffs(latency, served).heights();
    }

    /** Returns the height of the cliff next to any percentile, if it has one. */
    public static OptionalDouble at(double percent, CensoredLatency latency) {
        LatencySummary summary = latency.summary();
        return latency.percentileMillis(percent)
                .filter(value -> !isNarrow(summary))
                .map(value -> new LatencyCliffs(summary, latency.served())
                        .height(RecordedLatencies.rank(percent, summary.count()), value.doubleValue()))
                .orElse(OptionalDouble.empty());
    }

    private static boolean isNarrow(LatencySummary latency) {
        return latency.maxMillis() <= CLIFF_RATIO * latency.minMillis();
    }

    private Map<LatencyStatistic, Double> heights() {
        Map<LatencyStatistic, Double> heights = new EnumMap<>(LatencyStatistic.class);
        for (LatencyStatistic statistic : EnumSet.range(LatencyStatistic.P50, LatencyStatistic.MAX)) {
            height(statistic.highestRank(latency.count()), statistic.of(latency))
                    .ifPresent(height -> heights.put(statistic, height));
        }
        return heights;
    }

    private OptionalDouble height(long rank, double value) {
        double root = Math.sqrt((double) latency.count() - rank);
        double fewer = Math.max(0, root - REACH);
        double more = root + REACH;
        double high = exceededBy(fewer * fewer);
        double low = exceededBy(more * more);
        // whole microseconds, so that a stored sweep has the same value
        return high > CLIFF_RATIO * value || value > CLIFF_RATIO * low
                ? OptionalDouble.of(Math.rint(1e3 * Math.max(high - value, value - low)) / 1e3)
                : OptionalDouble.empty();
    }

    /** Returns the latency that a number of requests exceed. Unserved requests rank slowest. */
    private double exceededBy(double requests) {
        long rank = Math.max(1, latency.count() - (long) requests);
        return rank > served ? latency.maxMillis() : percentileMillis.applyAsDouble(100 * (rank - 0.5) / served);
    }
}
