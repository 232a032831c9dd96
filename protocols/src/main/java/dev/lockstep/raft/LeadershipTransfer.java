package dev.lockstep.raft;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.raft.RaftMessage.NOBODY;

import dev.lockstep.node.NodeContext;
import dev.lockstep.raft.RaftAction.TransferLeadership;
import dev.lockstep.raft.Role.Follower;
import dev.lockstep.raft.Role.Leader;
import dev.lockstep.raft.ServerMessage.Appended;
import dev.lockstep.raft.ServerMessage.TimeoutNow;
import org.jspecify.annotations.Nullable;

/**
 * Leadership transfer (dissertation 3.10). The leader stops accepting requests, waits until the target has its whole
 * log, and sends it TimeoutNow. If it is still the leader after the minimum election timeout, it aborts the transfer
 * and resumes. Success is reported by the new leader, to which {@link AdminWaiters} redirects the client.
 *
 * <p>Servers vote for the target despite leader stickiness, and TimeoutNow may be delayed arbitrarily. Sending it
 * therefore revokes the leader's lease for the rest of its term. The lease of a later leader is unaffected: TimeoutNow
 * from term T only starts an election for term T + 1. A leader of T + 1 already has a majority of that term's votes,
 * and a majority that elected a leader in a later term no longer votes in T + 1.
 */
final class LeadershipTransfer {

    private final Server server;
    private final AdminWaiters waiters;
    private final long timeoutNanos;
    private @Nullable TransferLeadership current;
    private @Nullable Leader leaderRole;
    private boolean timeoutNowSent;

    LeadershipTransfer(Server server, AdminWaiters waiters) {
        this.server = server;
        this.waiters = waiters;
        this.timeoutNanos = server.options.electionTimeoutMin().toNanos();
    }

    /**
     * Returns whether a transfer is in progress. It remains so after this server steps down, until {@link #advance}
     * ends it.
     */
    boolean isInProgress() {
        return current != null;
    }

    /** Describes the current transfer, for use in a rejection. */
    String description() {
        return current == null ? "no transfer" : "a transfer to server " + current.to();
    }

    /** Starts a transfer, or rejects the action. */
    void begin(NodeContext context, Leader leader, TransferLeadership action) {
        int to = action.to();
        if (!server.options.elections().leadershipTransfer()) {
            waiters.reject(context, action, "elections.leadershipTransfer=false must be true to transfer leadership");
        } else if (!server.isVoter(to)) {
            waiters.reject(context, action, "to=" + to + " must be a voter of the cluster");
        } else if (server.options.isWitness(to)) {
            waiters.reject(context, action, Witnesses.cannotLead("to", to));
        } else if (to == server.id) {
            waiters.complete(context, action);
        } else if (current != null) {
            waiters.reject(context, action, description() + " is under way");
        } else {
            current = action;
            leaderRole = leader;
            timeoutNowSent = false;
            context.emit(new RaftEvent.TransferStarted(server.term(), to));
            context.setTimer(RaftTimer.TRANSFER, timeoutNanos);
            sendTimeoutNowIfCaughtUp(context, leader, action);
        }
    }

    /**
     * Sends TimeoutNow if the target has caught up. Every acknowledgment triggers this, so a lost TimeoutNow is
     * retransmitted.
     */
    void onAppended(NodeContext context, Leader leader, int follower, Appended reply) {
        if (current != null && current.to() == follower && reply.term() == server.term()) {
            sendTimeoutNowIfCaughtUp(context, leader, current);
        }
    }

    /** Aborts a transfer that has timed out. */
    void onTimeout(NodeContext context) {
        TransferLeadership expired = current;
        if (expired != null) {
            current = null;
            context.emit(new RaftEvent.TransferGivenUp(server.term(), expired.to()));
            String cause = timeoutNowSent ? " was not elected in time" : " did not catch up in time";
            waiters.reject(context, expired, "server " + expired.to() + cause);
        }
    }

    /**
     * Ends the transfer once this server has stepped down and has no reason to wait: it knows the new leader, is
     * campaigning, has been re-elected (a sole voter is, within one callback), or has been removed and may never hear
     * from a leader. Called after each callback.
     */
    void advance() {
        if (current == null || server.role() == leaderRole) {
            return;
        }
        boolean knowsLeader = Role.leaderKnownTo(server.role(), server.id) != NOBODY;
        if (knowsLeader || !server.mayCampaign() || !(server.role() instanceof Follower)) {
            current = null;
        }
    }

    private void sendTimeoutNowIfCaughtUp(NodeContext context, Leader leader, TransferLeadership action) {
        if (server.isVoter(action.to()) && leader.matchIndexes.of(action.to()) == server.log.lastIndex()) {
            timeoutNowSent = true;
            leader.leaseRevoked = true;
            leader.nextRound();
            leader.audit.onTimeoutNow(context, server, action.to());
            check(server.mayLead(action.to()), "leadership goes only to a server that may lead");
            check(leader.leaseRevoked, "the lease ends before another server is told to campaign");
            context.send(action.to(), new TimeoutNow(server.term(), leader.round));
        }
    }
}
