package dev.lockstep.measure;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;

import dev.lockstep.measure.latency.RecordedLatencies;
import dev.lockstep.node.Internal;
import org.HdrHistogram.Histogram;

/**
 * Summary statistics of the latency of successful operations, from the intended start time to the response at the
 * client. Values are in milliseconds, with three significant digits.
 *
 * @param count the number of operations
 * @param meanMillis the mean
 * @param deviationMillis the standard deviation
 * @param minMillis the minimum
 * @param p50Millis the median
 * @param p75Millis the 75th percentile
 * @param p90Millis the 90th percentile
 * @param p95Millis the 95th percentile
 * @param p99Millis the 99th percentile
 * @param p999Millis the 99.9th percentile
 * @param p9999Millis the 99.99th percentile
 * @param maxMillis the maximum
 * @param outlierShare the fraction of operations that took more than ten times the median. A quartile-based rule would
 *     flag too many on a steady network, where latencies are nearly equal, and none with a mix of near and distant
 *     clients
 */
public record LatencySummary(
        long count,
        double meanMillis,
        double deviationMillis,
        double minMillis,
        double p50Millis,
        double p75Millis,
        double p90Millis,
        double p95Millis,
        double p99Millis,
        double p999Millis,
        double p9999Millis,
        double maxMillis,
        double outlierShare) {

    private static final double OUTLIER_MEDIANS = 10;

    /** Summarizes a histogram of nanoseconds. All values are 0 if it is empty. */
    @Internal
    public static LatencySummary of(Histogram nanos) {
        return of(new RecordedLatencies(nanos));
    }

    @Internal
    public static LatencySummary of(RecordedLatencies recorded) {
        if (recorded.count() == 0) {
            return new LatencySummary(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
        }
        double mean = recorded.meanOf(latency -> latency);
        return new LatencySummary(
                recorded.count(),
                mean / NANOS_PER_MILLI,
                Math.sqrt(recorded.meanOf(latency -> (latency - mean) * (latency - mean))) / NANOS_PER_MILLI,
                recorded.minNanos() / NANOS_PER_MILLI,
                percentile(recorded, 50),
                percentile(recorded, 75),
                percentile(recorded, 90),
                percentile(recorded, 95),
                percentile(recorded, 99),
                percentile(recorded, 99.9),
                percentile(recorded, 99.99),
                recorded.maxNanos() / NANOS_PER_MILLI,
                outliers(recorded));
    }

    private static double outliers(RecordedLatencies recorded) {
        long limit = (long) (OUTLIER_MEDIANS * recorded.percentileNanos(50));
        return recorded.countAbove(limit) / (double) recorded.count();
    }

    private static double percentile(RecordedLatencies recorded, double percent) {
        return recorded.percentileNanos(percent) / NANOS_PER_MILLI;
    }
}
