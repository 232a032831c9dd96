package dev.lockstep.measure;

import dev.lockstep.node.Internal;
import java.time.Duration;

/**
 * The latency within which a request must succeed to count as served. It is an input, never derived from the run, so a uniformly
 * slow system cannot meet it by lowering the bar.
 */
@Internal
public record Deadline(long nanos) {

    /** Above a few round trips between continents, and below the failover time of common configurations. */
    public static final Duration DEFAULT = Duration.ofSeconds(1);

    /** The deadline of this length. */
    public static Deadline of(Duration length) {
        return new Deadline(length.toNanos());
    }

    /** Whether a request that was invoked at the first time is still in time at the second. */
    public boolean isMet(long invokedNanos, long nowNanos) {
        return nowNanos - invokedNanos <= nanos;
    }
}
