package dev.lockstep.metric;

import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;

/**
 * One message that a node passed to the network, whether or not it arrived, as an event for a {@link Signal} or an export. Only
 * simulations have it.
 *
 * @param to the id of the receiver
 * @param kind the kind of message, as in the report of a run
 * @param bytes its size
 */
public record Sent(int to, String kind, int bytes) implements ProtocolEvent {
    /** Only Lockstep creates these events, and may add components. */
    @Internal
    public Sent {}

    /** Describes a message. */
    @Internal
    public static Sent of(int to, Message message) {
        return new Sent(to, message.kindName(), message.sizeBytes());
    }
}
