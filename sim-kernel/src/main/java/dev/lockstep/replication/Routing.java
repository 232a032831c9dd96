package dev.lockstep.replication;

import dev.lockstep.protocol.ConnectionNotice;
import dev.lockstep.protocol.Failover;

/** Chooses the servers for the operations and the administrative actions of a {@link Client}. */
sealed interface Routing permits SharedRouting, LegacyRouting {

    int leader();

    /** Returns the routing of administrative actions. */
    default Routing forOrders() {
        return this;
    }

    /** Returns the server for a read that any replica may serve, given the previous one or {@link Failover#NONE}. */
    int replicaAfter(int previous);

    default void onResponse(int from) {}

    /** Follows the leader hint of a rejection, or else moves on. Returns whether it followed the hint. */
    boolean onRefusal(int from, int hint);

    /** Leaves a silent server, and returns whether that has just become suspected. */
    boolean onTimeout(int server);

    default void onConnection(ConnectionNotice notice) {}

    /** Returns whether this time suffices to replace a leader. */
    boolean coversElection(long nanos);
}
