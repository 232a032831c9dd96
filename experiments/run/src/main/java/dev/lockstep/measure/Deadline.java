package dev.lockstep.measure;

import dev.lockstep.node.Internal;
import java.time.Duration;

/**
 * The latency within which a request must succeed to count as served. It is configured rather than derived from the
 * run, so that a uniformly slow system cannot lower the bar.
 */
@Internal
public record Deadline(long nanos) {

    /** Longer than a few intercontinental round trips, and shorter than the failover time of common configurations. */
    public static final Duration DEFAULT = Duration.ofSeconds(1);

    /** Returns a deadline of the given length. */
    public static Deadline of(Duration length) {
        return new Deadline(length.toNanos());
    }

    /** Returns whether a request invoked at {@code invokedNanos} is still within the deadline at {@code nowNanos}. */
    public boolean isMet(long invokedNanos, long nowNanos) {
        return nowNanos - invokedNanos <= nanos;
    }
}
