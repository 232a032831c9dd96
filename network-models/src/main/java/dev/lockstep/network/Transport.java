package dev.lockstep.network;

import dev.lockstep.host.Transmission;
import java.util.function.BiConsumer;

/** Delivers messages over a lossy link. */
interface Transport {

    /** Decides the outcome of a message that is on the wire at {@link Flight#sentNanos()}. */
    void carry(Transmission transmission, Flight flight);

    /** Closes all connections of a node. */
    default void disconnect(int node) {}

    /** See {@link dev.lockstep.host.Network#reset}. */
    default boolean reset(int node, int peer) {
        return false;
    }

    /** Sets the listener for the two nodes of a connection that has exhausted its retransmissions. */
    default void onBreak(BiConsumer<Integer, Integer> listener) {}

    /** Returns how long messages can remain delayed after an outage of this length ends. */
    default long settlingNanos(long outageNanos) {
        return 0;
    }
}
