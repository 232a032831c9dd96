package dev.lockstep.protocol;

import dev.lockstep.node.DiagnosticEvent;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.random.Mix;

/**
 * Notifies a client that the process of a replica has exited or is reachable again, as the operating system does by
 * closing and accepting connections. It is an input from the environment, and costs the replica nothing.
 *
 * @param replica the id of the replica within its group
 * @param isOpen whether the replica accepts connections
 */
@Internal
public record ConnectionNotice(int replica, boolean isOpen) implements Message {

    /** Emitted by a client when it starts, to receive notices. It is then notified of the replicas that have exited. */
    public record Subscribed() implements ProtocolEvent {}

    /** Emitted by a subscribed client to be notified, after a wait, as soon as a replica accepts a new connection. */
    public record Reconnect(int replica, long waitNanos) implements DiagnosticEvent {}

    @Override
    public int sizeBytes() {
        return 0;
    }

    @Override
    public long contentHash() {
        return Mix.mix(replica, isOpen ? 1 : 0);
    }
}
