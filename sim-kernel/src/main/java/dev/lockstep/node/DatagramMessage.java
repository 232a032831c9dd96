package dev.lockstep.node;

/**
 * A message that no link orders or retransmits, even an in-order link. This is a class because the network tests the type of
 * every message, which is slower for an interface.
 */
@Internal
public abstract class DatagramMessage implements SocketMessage {
    protected DatagramMessage() {}
}
