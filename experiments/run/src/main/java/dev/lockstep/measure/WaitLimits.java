package dev.lockstep.measure;

import dev.lockstep.node.Internal;
import java.time.Duration;

/**
 * The lengths above which a wait is an {@link Interruption}. They follow from the scenario and never from the run's own latency,
 * so that a slow system cannot raise them.
 *
 * @param thresholdNanos applies after a fault or a change of leader
 * @param limitNanos applies at any time. A slower success counts as a failure
 */
@Internal
public record WaitLimits(long thresholdNanos, long limitNanos) {

    /** Shorter waits are scheduling and fsync jitter. */
    private static final long MIN_THRESHOLD_NANOS = 50_000_000;

    /** Leaves room for a redirect and a round of replication. */
    private static final int ROUND_TRIPS = 3;

    /** Returns the limits for a topology with this longest round trip. */
    public static WaitLimits of(Duration roundTrip, Deadline deadline) {
        long thresholdNanos = Math.max(MIN_THRESHOLD_NANOS, roundTrip.toNanos());
        return new WaitLimits(
                thresholdNanos,
                Math.max(deadline.nanos(), Math.max(thresholdNanos, ROUND_TRIPS * roundTrip.toNanos())));
    }
}
