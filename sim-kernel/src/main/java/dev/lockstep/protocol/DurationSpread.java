package dev.lockstep.protocol;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.node.Internal;
import java.util.Arrays;

/**
 * The distribution of the durations of an infrequent activity, such as elections, for measures that report percentiles.
 * Every sample is stored, so percentiles are exact.
 */
public final class DurationSpread {

    private static final int MAX_SAMPLES = 1 << 16;

    private long[] nanos = new long[8];
    private int count;
    private long shortestOpenNanos = Long.MAX_VALUE;

    /** Records a duration. Samples after the first 65,536 are ignored. */
    public void add(long durationNanos) {
        if (count == MAX_SAMPLES) {
            return;
        }
        if (count == nanos.length) {
            nanos = Arrays.copyOf(nanos, 2 * count);
        }
        nanos[count++] = durationNanos;
    }

    /** Marks a recorded duration as one that had not ended when the run did. */
    @Internal
    public void markOpen(long durationNanos) {
        shortestOpenNanos = Math.min(shortestOpenNanos, durationNanos);
    }

    /** Returns {@link #percentileSeconds}, as a {@link LowerBound} if an open duration could still raise it. */
    @Internal
    public Number censoredPercentileSeconds(double percent) {
        double seconds = percentileSeconds(percent);
        return LowerBound.when(shortestOpenNanos / NANOS_PER_SECOND <= seconds, seconds);
    }

    /** Returns the number of recorded samples. */
    public int count() {
        return count;
    }

    /** Returns the given percentile (0 to 100) in seconds, by the nearest-rank method, or 0 if there are no samples. */
    public double percentileSeconds(double percent) {
        if (count == 0) {
            return 0;
        }
        long[] sorted = Arrays.copyOf(nanos, count);
        Arrays.sort(sorted);
        int rank = (int) Math.ceil(percent / 100 * count);
        return sorted[Math.max(0, rank - 1)] / NANOS_PER_SECOND;
    }

    /**
     * Reports the median and the 95th percentile in seconds, as {@code nameP50} and {@code nameP95}. Both metrics are
     * absent if there are no samples.
     */
    public void report(String name, Measure.Report report) {
        report.putIf(count > 0, name + "P50", censoredPercentileSeconds(50));
        report.putIf(count > 0, name + "P95", censoredPercentileSeconds(95));
    }
}
