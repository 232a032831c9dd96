package dev.lockstep.queueing;

import dev.lockstep.data.DurationDistribution;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@link QueueProtocol}.
 *
 * @param serviceTime the distribution of service times, sampled for each operation; negative samples count as 0
 * @param capacity the maximum number of operations in the system, waiting or in service; further arrivals fail. At
 *     least 1, or null for no limit. A limit requires a dispatcher, and therefore at least two nodes
 */
public record QueueOptions(
        DurationDistribution serviceTime, @Nullable Integer capacity) {

    /** Returns exponential service with a mean of 1 ms and unlimited capacity. */
    public static QueueOptions defaults() {
        return new QueueOptions(DurationDistribution.exponential(Duration.ofMillis(1)), null);
    }

    public QueueOptions {
        if (capacity != null && capacity < 1) {
            throw new IllegalArgumentException("capacity=" + capacity + " must be at least 1");
        }
    }
}
