package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;

/** A protocol that runs on datagram links unless its scenario chooses others, and models its own TCP connections on top of them. */
@Internal
public interface MixedTransports {

    /** Returns whether a message belongs to a TCP connection, for the faults that select a transport. */
    boolean isStream(Message message);
}
