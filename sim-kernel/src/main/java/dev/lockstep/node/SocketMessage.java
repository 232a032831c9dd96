package dev.lockstep.node;

/** A message between two sockets. Its type says little, so causal traces also name its ports. */
@Internal
public interface SocketMessage extends Message {
    /** Returns the source port and the destination port, as in {@code 40312>2888}. */
    String ports();

    /** Returns a copy of the application's bytes. */
    default byte[] payload() {
        return new byte[0];
    }

    /** Returns whether this is the first segment of one direction of a connection. */
    default boolean opensStream() {
        return false;
    }

    /** Returns the offset of the payload in its stream, or -1 for a datagram. */
    default long streamOffset() {
        return -1;
    }

    /** Returns for how long the sender's congestion window has delayed data since the previous message of the connection. */
    default long windowWaitNanos() {
        return 0;
    }
}
