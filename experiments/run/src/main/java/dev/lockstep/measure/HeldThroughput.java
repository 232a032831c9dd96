package dev.lockstep.measure;

import static dev.lockstep.node.TimeUnits.ONE_SECOND_NANOS;

import dev.lockstep.node.Internal;
import java.util.List;
import org.apache.commons.math3.stat.StatUtils;
import org.jspecify.annotations.Nullable;

/**
 * Sustained throughput and its variability, computed over the whole seconds of the workload.
 *
 * @param perSecond the sustained throughput, which was reached or exceeded in at least 80% of the seconds
 * @param variation the coefficient of variation of the per-second counts; 0 if no operation succeeded
 */
public record HeldThroughput(double perSecond, double variation) {

    /** The fewest whole seconds that have a sustained throughput. */
    @Internal
    public static final int MIN_SECONDS = 2;

    /** The fraction of seconds that may fall below the sustained throughput. */
    private static final double QUANTILE = 0.2;

    /**
     * Computes the sustained throughput.
     *
     * @param perSecond the successful operations in each second since the start of the run
     * @param fromNanos the start of the workload
     * @param untilNanos the end of the workload
     * @return the result, or null if the workload spans fewer than two whole seconds
     */
    public static @Nullable HeldThroughput of(List<Long> perSecond, long fromNanos, long untilNanos) {
        int from = Math.toIntExact(Math.ceilDiv(fromNanos, ONE_SECOND_NANOS));
        int until = Math.min(perSecond.size(), Math.toIntExact(untilNanos / ONE_SECOND_NANOS));
        if (until - from < MIN_SECONDS) {
            return null;
        }
        double[] seconds = perSecond.subList(from, until).stream()
                .mapToDouble(Long::doubleValue)
                .sorted()
                .toArray();
        double mean = StatUtils.mean(seconds);
        double variation = mean == 0 ? 0 : Math.sqrt(StatUtils.variance(seconds)) / mean;
        return new HeldThroughput(seconds[(int) (QUANTILE * seconds.length)], variation);
    }
}
