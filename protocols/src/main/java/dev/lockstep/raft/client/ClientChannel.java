package dev.lockstep.raft.client;

import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.ConnectionNotice;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.raft.RaftMessage;
import dev.lockstep.raft.client.PendingOperations.Pending;
import org.jspecify.annotations.Nullable;

/**
 * A client's channel to the cluster: its pending operations, and the server that it sends them to. A client has one
 * channel for commands and one for reads.
 */
sealed interface ClientChannel permits RequestChannel, AtMostOnceChannel {

    /** Builds the messages of a channel. */
    interface RequestFactory {

        /** Returns the handshake that must complete before any operation is sent, or null if none is needed. */
        @Nullable
        RaftMessage handshake();

        /** Returns the request message for an operation. */
        RaftMessage request(Pending operation, long firstUnanswered);
    }

    /** Sets the server to try first. */
    void startWith(int server);

    /** Returns the server that is currently used or probed. */
    int target();

    /** Sends the handshake, and defers operations until {@link #onServerFound} is called. */
    void open(NodeContext context);

    /** Abandons the operations already sent, whose responses can no longer arrive, and repeats the handshake. */
    void reopen(NodeContext context, String reason);

    /** Submits an operation. */
    void add(NodeContext context, Invoke invoke);

    /** Returns whether no operation is pending, in which case the servers receive nothing from this client. */
    boolean isIdle();

    /** Returns the pending operation with this sequence number, or null if there is none. */
    @Nullable
    Pending pendingOperation(long sequence);

    /** Records that a message for this channel arrived from a server. */
    void recordResponse(NodeContext context, int from);

    /** Completes an operation whose response has arrived. */
    void onCompleted(NodeContext context, int from, Pending operation, Outcome outcome);

    /** Abandons an operation that timed out at a member. */
    void onTimedOut(NodeContext context, long sequence);

    /** Handles a server's acceptance of a request or of the handshake, and sends the deferred operations. */
    void onServerFound(NodeContext context, int server);

    /** Handles the expiry of the channel's timer. */
    void onTimeout(NodeContext context);

    /** Handles a response to an operation that is no longer pending. */
    default void onLateResponse(NodeContext context, int from) {}

    /** Handles a rejection by a server that is not the leader. */
    default void onRejected(NodeContext context, int from, long term, int leaderHint) {}

    /** Handles the rejection of an operation that a server has not processed. */
    default void onNotServing(NodeContext context, int from, long sequence) {}

    /** Handles the exit or the restart of a server's process. */
    void onConnection(NodeContext context, ConnectionNotice notice);

    /** Acts on what the client has learned about the servers. Called after each callback. */
    default void followFailover(NodeContext context) {}

    /** Asserts the invariants that hold between callbacks. */
    default void checkState() {}
}
