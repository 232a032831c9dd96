package dev.lockstep.network;

import dev.lockstep.node.DatagramMessage;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.SocketMessage;
import dev.lockstep.protocol.MixedTransports;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The transports of the messages of a run.
 *
 * @param ordering decides the transport of all messages that have none of their own
 * @param mixed the protocol, if it has its own connections
 * @param mayUseBoth whether some messages may differ from the ordering. It is lazy, because it reads class files
 */
@Internal
public record TransportUse(LinkOrdering ordering, @Nullable MixedTransports mixed, BooleanSupplier mayUseBoth) {

    /** Returns the transport of all messages, or null if both may occur. */
    public @Nullable LinkTransport only() {
        return mayUseBoth.getAsBoolean() ? null : of(null);
    }

    LinkTransport of(@Nullable Message message) {
        Message content = message == null ? null : Envelope.open(message);
        boolean isStream = ordering == LinkOrdering.IN_ORDER
                || content instanceof SocketMessage
                || (content != null && mixed != null && mixed.isStream(content));
        return isStream && !(content instanceof DatagramMessage) ? LinkTransport.STREAM : LinkTransport.DATAGRAM;
    }
}
