package dev.lockstep.measure;

import dev.lockstep.node.Internal;
import dev.lockstep.statistics.ObservationSeries;
import dev.lockstep.statistics.ObservationSeries.Stretch;
import org.jspecify.annotations.Nullable;

/**
 * The loss of performance under constant load, comparing the last tenth of the workload with the first.
 *
 * @param throughputShare the relative decrease in throughput; negative if it increased
 * @param latencyShare the relative increase in mean latency; negative if it decreased; null if no operation succeeded
 *     in the last tenth or the initial latency was 0
 */
public record Degradation(double throughputShare, @Nullable Double latencyShare) {

    private static final int PARTS = 10;
    /** The minimum sample size. Two Poisson counts of this size already differ by about 4% from noise alone. */
    private static final int MIN_OPERATIONS = 1_000;

    /**
     * Computes the degradation of a run.
     *
     * @param latencies the latencies of successful operations, by completion time
     * @param startNanos the start of the workload
     * @param warmUpEndNanos the end of the warm-up. At most a tenth of the time is excluded, because a longer transient
     *     is itself a change worth reporting
     * @param untilNanos the end of the workload
     * @return the degradation, or null if too few operations succeeded in the first tenth
     */
    static @Nullable Degradation of(
            ObservationSeries latencies, long startNanos, long warmUpEndNanos, long untilNanos) {
        Tenths tenths = Tenths.of(startNanos, warmUpEndNanos, untilNanos);
        Stretch first = latencies.between(tenths.fromNanos, tenths.fromNanos + tenths.lengthNanos());
        Stretch last = latencies.between(untilNanos - tenths.lengthNanos(), untilNanos);
        if (first.count() < MIN_OPERATIONS) {
            return null;
        }
        boolean isKnown = last.count() > 0 && first.mean() > 0;
        return new Degradation(
                1 - last.count() / first.count(), isKnown ? (Double) (last.mean() / first.mean() - 1) : null);
    }

    /** The period whose first and last tenth are compared. */
    @Internal
    public record Tenths(long fromNanos, long untilNanos) {

        static Tenths of(long startNanos, long warmUpEndNanos, long untilNanos) {
            long latestNanos = startNanos + (untilNanos - startNanos) / PARTS;
            return new Tenths(Math.max(startNanos, Math.min(warmUpEndNanos, latestNanos)), untilNanos);
        }

        /** Returns the length of one tenth. */
        public long lengthNanos() {
            return (untilNanos - fromNanos) / PARTS;
        }
    }
}
