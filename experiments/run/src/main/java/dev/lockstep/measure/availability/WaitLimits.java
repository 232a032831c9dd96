package dev.lockstep.measure.availability;

import com.google.common.primitives.Longs;
import dev.lockstep.measure.Deadline;
import dev.lockstep.node.Internal;
import java.time.Duration;

/**
 * The lengths above which a wait is an {@link Interruption}. They follow from the scenario, so that a slow system cannot raise them.
 *
 * @param thresholdNanos applies after a fault or a change of leader, unless load {@linkplain #thresholdUnderLoad lowers} it
 * @param limitNanos applies at any time. A slower success counts as a failure, and an older pending request is overdue
 */
@Internal
public record WaitLimits(long thresholdNanos, long limitNanos) {

    /** Shorter waits are scheduling and fsync jitter. */
    static final long MIN_THRESHOLD_NANOS = 50_000_000;

    /** After this many ordinary waits, one of twice the longest is unlikely. */
    private static final int MIN_ORDINARY_WAITS = 100;

    /**
     * Returns the limits of a cluster whose requests take up to {@code usualLatency} while it is healthy. The limit leaves room for a
     * redirect and a new session.
     */
    public static WaitLimits of(Duration usualLatency, Deadline deadline) {
        long thresholdNanos = Math.max(MIN_THRESHOLD_NANOS, usualLatency.toNanos());
        return new WaitLimits(thresholdNanos, Longs.max(deadline.nanos(), 2 * usualLatency.toNanos(), thresholdNanos));
    }

    /** Returns the threshold after some ordinary waits. Under load, successes follow each other within far less than a latency. */
    long thresholdUnderLoad(long ordinaryWaits, long longestNanos) {
        return ordinaryWaits < MIN_ORDINARY_WAITS
                ? thresholdNanos
                : Math.min(thresholdNanos, Longs.max(MIN_THRESHOLD_NANOS, thresholdNanos / 4, 2 * longestNanos));
    }

    /** Returns the age beyond which a pending request is overdue instead of in flight. */
    public Deadline overdueAfter() {
        return new Deadline(limitNanos);
    }
}
