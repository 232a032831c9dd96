package dev.lockstep.protocol;

import dev.lockstep.host.CostModel;
import dev.lockstep.node.Automatic;
import dev.lockstep.node.Internal;
import java.time.Duration;

/** Options whose {@link Automatic} timeouts follow the cluster and its network. A protocol receives them with the derived values. */
@Internal
public interface DerivedTimeouts {

    /**
     * What timeouts may depend on.
     *
     * @param replicas the replicas of one group
     * @param roundTrip the longest typical round trip between two nodes, including the clients
     */
    record Environment(int replicas, Duration roundTrip, boolean usesDatagrams, CostModel costs) {

        /** Returns this many round trips, or {@code minimum} if that is longer. */
        public Duration roundTrips(double count, Duration minimum) {
            Duration all = Duration.ofNanos(Math.round(count * roundTrip.toNanos()));
            return all.compareTo(minimum) > 0 ? all : minimum;
        }
    }

    /** Returns a copy with the derived values. They remain automatic, so that another environment replaces them. */
    Record derivedFor(Environment environment);
}
