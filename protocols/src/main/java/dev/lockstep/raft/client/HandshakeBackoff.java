package dev.lockstep.raft.client;

import dev.lockstep.node.NodeContext;
import dev.lockstep.raft.RaftPurpose;

/**
 * Decides when a client repeats its handshake, so that handshakes cannot fill the inboxes and prevent an election.
 *
 * <p>An idle client waits as long as it has already waited, and at least a retry timeout. Once an operation is pending,
 * a client that searches for the leader probes at the search interval, as it does with a request. Attached clients
 * share that interval, but wait no longer than a request would. Jitter reduces each wait by up to half.
 */
final class HandshakeBackoff {

    private final ClientSetup setup;
    private long beganNanos;
    private long sentNanos;

    HandshakeBackoff(ClientSetup setup) {
        this.setup = setup;
    }

    void begin(NodeContext context) {
        beganNanos = context.monotonicNanos();
    }

    /** Records that the handshake was just sent, and returns when to repeat it. */
    long onSent(NodeContext context, boolean isIdle) {
        sentNanos = context.monotonicNanos();
        long ceilingNanos =
                Math.min(Math.max(setup.retryNanos, sentNanos - beganNanos), setup.maxHandshakeWaitNanos(isIdle));
        return ceilingNanos <= setup.searchNanos
                ? earliestRepeatNanos()
                : sentNanos
                        + context.drawBetween(
                                RaftPurpose.BACKOFF, Math.max(setup.searchNanos, ceilingNanos / 2), ceilingNanos);
    }

    /** Returns when to repeat the handshake of an idle client that has just been given an operation. */
    long earliestRepeatNanos() {
        return sentNanos + setup.searchNanos;
    }
}
