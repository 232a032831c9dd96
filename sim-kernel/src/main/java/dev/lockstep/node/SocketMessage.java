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

    /** Returns for how long the sender's congestion window has delayed data since the previous message of the connection. */
    default long windowWaitNanos() {
        return 0;
    }
}
