package dev.lockstep.measure;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.measure.latency.IntervalLatencies;
import dev.lockstep.measure.latency.LatencySample;
import dev.lockstep.statistics.SteadyState;

/**
 * Steady-state latency: that of the operations that succeeded after the warm-up detected by MSER-5, with a batch-means
 * confidence interval for the mean. See {@link SteadyState}. It is meaningful only for a stationary run, without faults
 * or rate changes.
 *
 * @param fromSeconds the virtual time at which the warm-up ended
 * @param operations the number of operations after the warm-up
 * @param meanMillis their mean latency
 * @param halfWidthMillis the half-width of the 95% confidence interval
 * @param batches the number of batches that the interval is based on
 * @param settled whether the run was long enough. If false, no end of the warm-up was found or the batches are
 *     correlated, and the interval is too narrow
 * @param latency the percentiles after the warm-up. They cover slightly fewer operations than the mean, because
 *     latencies are recorded in coarse time intervals. In a run that was stopped early, they may include part of the warm-up
 */
public record SteadyLatency(
        double fromSeconds,
        long operations,
        double meanMillis,
        double halfWidthMillis,
        int batches,
        boolean settled,
        LatencySummary latency) {

    static final double CONFIDENCE = 0.95;

    static SteadyLatency of(SteadyState nanos, IntervalLatencies intervals) {
        LatencySample steady = intervals.from(nanos.warmUpEndNanos());
        if (steady.count() == 0) {
            // the run was stopped within the interval in which the warm-up ended
            steady = intervals.from(intervals.intervalStartNanos(nanos.warmUpEndNanos()));
        }
        return new SteadyLatency(
                nanos.warmUpEndNanos() / NANOS_PER_SECOND,
                nanos.observations(),
                nanos.mean() / NANOS_PER_MILLI,
                nanos.halfWidth() / NANOS_PER_MILLI,
                nanos.batches(),
                nanos.isSettled(),
                steady.summary());
    }
}
