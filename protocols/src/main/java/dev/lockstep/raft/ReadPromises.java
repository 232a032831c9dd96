package dev.lockstep.raft;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.node.NodeAssertions.checkAtMost;

import dev.lockstep.node.NodeContext;
import dev.lockstep.raft.ServerMessage.AppendEntries;
import dev.lockstep.raft.ServerMessage.Heartbeat;
import dev.lockstep.raft.ServerMessage.RequestVote;

/**
 * Asserts the promises on which reads outside the log rely (dissertation 6.4). Breaking one causes a stale read only if
 * an election, a write and a read coincide with it. They concern one server's log and clock, so they hold under any drift.
 */
final class ReadPromises {
    private final Server server;
    private boolean checksReads;
    private boolean checksLeases;

    /** The latest time at which a lease that counts on this server may have begun. */
    private long supportedNanos = Long.MIN_VALUE / 2;

    ReadPromises(Server server) {
        this.server = server;
    }

    /** Enables the assertions. A server that is not new may have supported a lease just before its crash. */
    void start(NodeContext context, boolean isNew) {
        checksReads = server.options.reads().mode() != ReadMode.LOCAL_STALE;
        checksLeases = server.options.reads().mode() == ReadMode.LEASE;
        if (checksLeases && !isNew) {
            supportedNanos = context.monotonicNanos();
        }
    }

    /** Called before a message is handled. The response to a leader may renew its lease. */
    void onMessage(NodeContext context, ServerMessage message) {
        if (checksLeases
                && (message instanceof AppendEntries || message instanceof Heartbeat)
                && message.term() == server.term()) {
            supportedNanos = context.monotonicNanos();
        }
    }

    /** Called when a vote is granted. A leader that transfers its leadership has given up its lease. */
    void onVote(NodeContext context, RequestVote request) {
        if (checksLeases && !request.disruptive()) {
            checkAtMost(
                    server.options.leaseNanos(),
                    context.monotonicNanos() - supportedNanos,
                    "a server grants no vote during a lease that it supports");
        }
    }

    /** Called when a leader allows a read at an index. The leader of the initial state has no predecessor. */
    void onRead(long index) {
        if (checksReads && server.term() != server.options.initialState().term()) {
            check(
                    server.log.termAt(Math.max(index, server.log.baseIndex())) == server.term(),
                    "a read covers all entries of earlier terms");
        }
    }
}
