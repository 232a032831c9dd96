package dev.lockstep.scenario.defaults;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.protocol.MixedTransports;
import dev.lockstep.protocol.Protocol;
import org.jspecify.annotations.Nullable;

/** The links of a scenario that sets no {@code network.ordering}: TCP, unless the protocol runs on datagrams. */
public final class DefaultOrdering {
    private static final String ORDERING = "ordering";

    private DefaultOrdering() {}

    public static NetworkConfig networkOf(@Nullable Protocol<?> protocol) {
        return withOrdering(NetworkConfig.defaults(), ordering(protocol));
    }

    private static LinkOrdering ordering(@Nullable Protocol<?> protocol) {
        return protocol instanceof MixedTransports ? LinkOrdering.DATAGRAM : LinkOrdering.IN_ORDER;
    }

    /** Returns whether Java code has chosen the ordering, unlike in {@code NetworkConfig.defaults().withLoss(0.2)}. */
    public static boolean isStatedBy(NetworkConfig network) {
        return network.ordering() != LinkOrdering.IN_ORDER
                || UnsetFields.statedBy(network).contains(ORDERING);
    }

    /** Returns the network that replaces the current one. Unless it states an ordering, the protocol's own stays. */
    public static NetworkConfig replacing(NetworkConfig current, NetworkConfig next, Protocol<?> protocol) {
        return isStatedBy(next) || current.ordering() != ordering(protocol)
                ? next
                : withOrdering(next, current.ordering());
    }

    /** Returns a network with another ordering, which it does not state. */
    public static NetworkConfig withOrdering(NetworkConfig network, LinkOrdering ordering) {
        return network.ordering() == ordering ? network : RecordCopy.with(network, ORDERING, ordering);
    }
}
