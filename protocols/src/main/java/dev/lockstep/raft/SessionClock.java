package dev.lockstep.raft;

import static dev.lockstep.node.NodeAssertions.check;

import dev.lockstep.node.NodeContext;
import dev.lockstep.raft.Role.Leader;
import dev.lockstep.statemachine.Command;

/**
 * The logical clock that expires client sessions (dissertation 6.3). The leader appends a tick to the log every quarter
 * of the session timeout, measured on its monotonic clock.
 *
 * <p>The dissertation puts the leader's timestamp in every entry. Ticks instead cost an occasional entry, and time
 * cannot jump because of clock skew or a leader change. No tick is appended while the previous one is uncommitted, so
 * time stops during an outage, when clients cannot renew their sessions.
 */
final class SessionClock {

    private final Server server;
    private final Replication replication;
    private final LeadershipTransfer transfer;
    private final boolean isEnabled;
    private final long tickNanos;
    private Role lastRole;
    private long lastTick;
    private boolean isSuspended;
    private boolean isTickOverdue;

    SessionClock(Server server, Replication replication, LeadershipTransfer transfer) {
        this.server = server;
        this.replication = replication;
        this.transfer = transfer;
        this.isEnabled = server.options.sessions().areTimed();
        this.tickNanos = server.options.sessions().tickNanos();
        this.lastRole = server.role();
    }

    /** Appends a tick, unless the previous one is uncommitted or a leadership transfer is in progress. */
    void onTimeout(NodeContext context, Leader leader) {
        check(isEnabled, "the session clock runs only if sessions expire");
        if (isSuspended) {
            isTickOverdue = true;
            return;
        }
        if (server.commitIndex >= lastTick && !transfer.isInProgress()) {
            replication.propose(context, leader, Command.Tick.INSTANCE);
            lastTick = server.log.lastIndex();
        }
        context.setTimer(RaftTimer.SESSION_CLOCK, tickNanos);
    }

    /** Stops logical time while the leader is quiescent. */
    void suspend() {
        isSuspended = true;
    }

    /** Resumes logical time. However long the clock was suspended, at most one tick is due. */
    void resume(NodeContext context) {
        if (isTickOverdue) {
            context.setTimer(RaftTimer.SESSION_CLOCK, 0);
        }
        isSuspended = false;
        isTickOverdue = false;
    }

    /** Starts the clock when this server becomes leader. Called after each callback. */
    void advance(NodeContext context) {
        if (isEnabled && lastRole != server.role()) {
            lastRole = server.role();
            if (lastRole instanceof Leader) {
                lastTick = 0;
                isSuspended = false;
                isTickOverdue = false;
                context.setTimer(RaftTimer.SESSION_CLOCK, tickNanos);
            }
        }
    }
}
