package dev.lockstep.measure;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;

import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/**
 * The cumulative distribution of the latencies of successful operations, for plotting. A {@link LatencySummary} has
 * only a few percentiles.
 *
 * @param count the number of operations
 * @param points one point per distinct latency, increasing in both coordinates; latencies within 0.1% of each other may
 *     share a point
 */
public record LatencyDistribution(long count, List<Point> points) {

    public LatencyDistribution {
        points = List.copyOf(points);
    }

    /**
     * A point of the distribution.
     *
     * @param millis the latency
     * @param share the fraction of operations with at most this latency, in (0, 1]
     */
    public record Point(double millis, double share) {}

    /** Converts a histogram of nanoseconds. An empty histogram yields no points. */
    static LatencyDistribution of(Histogram nanos) {
        double total = nanos.getTotalCount();
        List<Point> points = new ArrayList<>();
        for (HistogramIterationValue value : nanos.recordedValues()) {
            points.add(
                    new Point(value.getValueIteratedTo() / NANOS_PER_MILLI, value.getTotalCountToThisValue() / total));
        }
        return new LatencyDistribution(nanos.getTotalCount(), points);
    }
}
