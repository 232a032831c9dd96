package dev.lockstep.raft.client;

import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.ConnectionNotice;
import dev.lockstep.protocol.Failover;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.raft.RaftMessage;
import dev.lockstep.raft.RaftTimer;
import dev.lockstep.raft.client.PendingOperations.Pending;
import org.jspecify.annotations.Nullable;

/**
 * A client's channel to the cluster: its pending operations, and the server that it sends them to. A client has one
 * channel for commands and one for reads.
 */
abstract sealed class ClientChannel permits RequestChannel, AtMostOnceChannel {

    /** Builds the messages of a channel. */
    interface RequestFactory {

        /** Returns the handshake that must complete before any operation is sent, or null if none is needed. */
        @Nullable
        RaftMessage handshake();

        /** Returns the request message for an operation. */
        RaftMessage request(Pending operation, long firstUnanswered);
    }

    final ClientSetup setup;
    final Failover failover;
    final RequestFactory requests;
    final RaftTimer timer;
    final HandshakeBackoff handshakes;

    PendingOperations pending = new PendingOperations();
    long lastResponseNanos;
    boolean timerSet;

    ClientChannel(ClientSetup setup, RaftTimer timer, RequestFactory requests) {
        this.setup = setup;
        this.requests = requests;
        this.timer = timer;
        failover = setup.failover;
        handshakes = new HandshakeBackoff(setup);
    }

    /** Sets the server to try first. */
    abstract void startWith(int server);

    /** Returns the server that is currently used or probed. */
    abstract int target();

    /** Sends the handshake, and defers operations until {@link #onServerFound} is called. */
    abstract void open(NodeContext context);

    /** Abandons the operations already sent, whose responses can no longer arrive, and repeats the handshake. */
    final void reopen(NodeContext context, String reason) {
        pending = pending.retainUnsent(operation -> operation.abandon(context, reason));
        open(context);
    }

    /** Submits an operation. */
    abstract void add(NodeContext context, Invoke invoke);

    /** Returns whether no operation is pending, in which case the servers receive nothing from this client. */
    final boolean isIdle() {
        return pending.isEmpty();
    }

    /** Returns the pending operation with this sequence number, or null if there is none. */
    final @Nullable Pending pendingOperation(long sequence) {
        return pending.of(sequence);
    }

    /** Records that a message for this channel arrived from a server. */
    abstract void recordResponse(NodeContext context, int from);

    /** Completes an operation whose response has arrived. */
    abstract void onCompleted(NodeContext context, int from, Pending operation, Outcome outcome);

    /** Abandons an operation that timed out at a member. */
    void onTimedOut(NodeContext context, long sequence) {
        Pending operation = pending.of(sequence);
        if (operation != null) {
            abandon(context, operation, "request timed out");
        }
    }

    /** Handles a server's acceptance of a request or of the handshake, and sends the deferred operations. */
    abstract void onServerFound(NodeContext context, int server);

    /** Handles the expiry of the channel's timer. */
    abstract void onTimeout(NodeContext context);

    /** Handles a response to an operation that is no longer pending. */
    void onLateResponse(NodeContext context, int from) {}

    /** Handles a rejection by a server that is not the leader. */
    void onRejected(NodeContext context, int from, long term, int leaderHint) {}

    /** Handles the rejection of an operation that a server has not processed. */
    void onNotServing(NodeContext context, int from, long sequence) {}

    /** Handles the exit or the restart of a server's process. */
    abstract void onConnection(NodeContext context, ConnectionNotice notice);

    /** Acts on what the client has learned about the servers. Called after each callback. */
    void followFailover(NodeContext context) {}

    /** Asserts the invariants that hold between callbacks. */
    void checkState() {}

    final void abandon(NodeContext context, Pending operation, String reason) {
        pending.remove(operation);
        operation.abandon(context, reason);
    }

    /** Sets the timer, unless the deadline is {@link Long#MAX_VALUE}. */
    final void setTimerAt(NodeContext context, long deadlineNanos) {
        if (deadlineNanos < Long.MAX_VALUE) {
            timerSet = true;
            context.setTimer(timer, Math.max(0, deadlineNanos - context.monotonicNanos()));
        }
    }
}
