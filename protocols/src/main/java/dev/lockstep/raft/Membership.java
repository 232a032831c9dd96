package dev.lockstep.raft;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.node.NodeAssertions.checkNot;
import static dev.lockstep.raft.RaftMessage.NOBODY;

import dev.lockstep.node.NodeContext;
import dev.lockstep.raft.Role.Follower;
import dev.lockstep.raft.Role.Leader;
import dev.lockstep.statemachine.Command;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Drives membership changes on the leader, one at a time (dissertation, chapter 4). New voters first catch up (4.2.1).
 * The leader then appends the new configuration, preceded by a joint configuration if the options require one (4.3).
 * The change is complete when the new configuration commits, at which point a leader that is no longer a voter steps
 * down (4.2.2).
 *
 * <p>The log contains all the state of a proposed change, so a new leader completes any change that it inherits.
 */
final class Membership {

    private final Server server;
    private final Replication replication;
    private final AdminWaiters waiters;
    private final ClientRequestHandler clients;
    private final MembershipOptions options;
    private final GuardOptions guards;
    private @Nullable MembershipGuard guard;
    private @Nullable Leader leaderRole;
    private @Nullable Change change;
    private long settledIndex;

    Membership(
            Server server,
            Replication replication,
            AdminWaiters waiters,
            ClientRequestHandler clients,
            GuardOptions guards) {
        this.server = server;
        this.replication = replication;
        this.waiters = waiters;
        this.clients = clients;
        this.guards = guards;
        this.options = server.options.membership();
    }

    /** Starts a change that an administrator requested, or rejects it. */
    void begin(NodeContext context, Leader leader, RaftAction action) {
        resetIfNewLeader(context, leader);
        String argumentError = Reconfiguration.argumentError(action, server.servers);
        if (argumentError != null) {
            waiters.reject(context, action, argumentError);
        } else if (change != null) {
            waiters.reject(context, action, "another change is under way: " + change.action);
        } else {
            change = new Change(action, context.monotonicNanos());
            if (server.options.quiescence().enabled()) {
                resetGuard(context); // quiescent followers are silent although they are connected
            }
            // The leader of the initial state has not appended a no-op.
            if (server.log.lastIndex() < leader.firstIndex) {
                replication.propose(context, leader, Command.NoOp.INSTANCE);
            }
            advance(context);
        }
    }

    boolean isChanging() {
        return change != null;
    }

    /** Passes a follower's reply to the guard and the catch-up in progress, if any. */
    void onReply(NodeContext context, Leader leader, int from, ServerMessage reply) {
        if (guard != null) {
            guard.onResponse(from, context.monotonicNanos());
        }
        if (change != null && change.catchUp != null && reply.term() == server.term()) {
            change.catchUp.onReply(context, leader, from, reply);
        }
    }

    /** Advances the current change as far as possible. Called after each callback. */
    void advance(NodeContext context) {
        if (!(server.role() instanceof Leader leader)) {
            leaderRole = null;
            change = null;
            return;
        }
        resetIfNewLeader(context, leader);
        if (isCommitted() && server.log.configurations().latestIndex() > settledIndex) {
            onCommitted(context, leader);
        }
        if (change != null && server.role() instanceof Leader) {
            proceed(context, leader, change);
        }
    }

    private void resetIfNewLeader(NodeContext context, Leader leader) {
        if (leaderRole != leader) {
            leaderRole = leader;
            change = null;
            settledIndex = -1;
            resetGuard(context);
        }
    }

    private void resetGuard(NodeContext context) {
        if (guards.reconfiguration() != GuardOptions.Check.NONE
                || guards.maxLearners() > 0
                || guards.minLearnerShare() > 0) {
            guard = new MembershipGuard(server, guards, context.monotonicNanos());
        }
    }

    /**
     * Handles the commit of the latest configuration: proposes C_new if it is joint (4.3), and otherwise completes the
     * change.
     */
    private void onCommitted(NodeContext context, Leader leader) {
        Configuration configuration = server.configuration();
        settledIndex = server.log.configurations().latestIndex();
        context.emit(new RaftEvent.ConfigurationCommitted(settledIndex, configuration));
        if (configuration.isJoint()) {
            replication.propose(context, leader, configuration.next());
            return;
        }
        if (change != null && change.isProposed) {
            checkInEffect(change.action);
            waiters.complete(context, change.action);
            change = null;
        }
        if (!configuration.isVoter(server.id)) { // 4.2.2
            server.become(context, new Follower(NOBODY), RoleChange.REMOVED);
            clients.onLeaderRemoved(context);
            change = null;
        }
    }

    private void proceed(NodeContext context, Leader leader, Change current) {
        if (current.catchUp != null) {
            reportIfSlow(context, current);
            String failure = current.catchUp.failure(context);
            if (failure != null) {
                reject(context, leader, current, failure);
            } else if (current.catchUp.isDone()) {
                propose(context, leader, current);
            }
        } else if (!current.isProposed && mayBegin(leader)) {
            evaluate(context, leader, current);
        }
    }

    private void reportIfSlow(NodeContext context, Change current) {
        if (guards.minLearnerShare() > 0 && context.monotonicNanos() >= current.slowFromNanos) {
            current.slowFromNanos = Long.MAX_VALUE;
            context.emit(new LimitExceeded(LimitExceeded.Limit.CATCH_UP));
        }
    }

    /**
     * Returns whether a change may begin. A new leader does not know whether its latest configuration is committed
     * until it commits an entry of its own term. That commit also rules out any earlier change that is missing from its
     * log. Without it, single-server changes by leaders of different terms can produce disjoint majorities.
     */
    private boolean mayBegin(Leader leader) {
        return server.commitIndex >= leader.firstIndex || (!options.ownTermFirst() && isCommitted());
    }

    private void evaluate(NodeContext context, Leader leader, Change current) {
        Configuration latest = server.configuration();
        if (guard != null && guard.isUndecided(latest, current.requestedNanos, context.monotonicNanos())) {
            return;
        }
        Configuration from = latest.isJoint() ? latest.next() : latest;
        Configuration to = Reconfiguration.target(from, current.action);
        boolean isSettled = isCommitted() && !latest.isJoint();
        String transitionError = Reconfiguration.transitionError(from, to, options.changes());
        if (transitionError == null) {
            transitionError = Witnesses.votersError(server.options, to.voters());
        }
        if (transitionError == null && guard != null) {
            transitionError = guard.error(leader, from, to, context.monotonicNanos());
        }
        if (to.equals(from)) {
            if (isSettled) {
                change = null;
                checkInEffect(current.action);
                waiters.complete(context, current.action);
            } else {
                current.isProposed = true; // by an earlier leader
            }
        } else if (!isSettled) {
            reject(context, leader, current, "another change is under way: to " + from);
        } else if (transitionError != null) {
            reject(context, leader, current, transitionError);
        } else {
            begin(context, leader, current, Reconfiguration.newVoters(from, to));
        }
    }

    private void begin(NodeContext context, Leader leader, Change current, BitSet newVoters) {
        leader.audit.onChangeBegun(server);
        check(leader.newcomers.isEmpty(), "no server still catches up for an earlier change");
        if (newVoters.isEmpty()) {
            propose(context, leader, current);
            return;
        }
        leader.newcomers.or(newVoters);
        leader.sendTo(server.configuration());
        newVoters.stream().forEach(newcomer -> replication.sendTo(context, leader, newcomer));
        current.catchUp = new CatchUp(context, server, leader, newVoters);
        current.slowFromNanos =
                context.monotonicNanos() + server.options.electionTimeoutMin().toNanos();
        proceed(context, leader, current);
    }

    private void propose(NodeContext context, Leader leader, Change current) {
        checkNot(current.isProposed, "a change is proposed once");
        checkNot(server.configuration().isJoint(), "no change begins in a joint configuration");
        current.catchUp = null;
        current.isProposed = true;
        leader.newcomers.clear();
        Configuration from = server.configuration();
        Configuration to = Reconfiguration.target(from, current.action);
        leader.audit.onChangeProposed(context, server, to);
        replication.propose(context, leader, Reconfiguration.step(from, to, options.changes()));
    }

    private void reject(NodeContext context, Leader leader, Change current, String reason) {
        change = null;
        leader.newcomers.clear();
        leader.sendTo(server.configuration());
        waiters.reject(context, current.action, reason);
    }

    /** Asserts what an administrator may conclude from the success of an action. */
    private void checkInEffect(RaftAction action) {
        Configuration latest = server.log.configurations().latest();
        check(isCommitted() && !latest.isJoint(), "a change succeeds only when its final configuration is committed");
        switch (action) {
            case RaftAction.AddServer add -> check(latest.isVoter(add.server()), "an added server is a voter");
            case RaftAction.AddLearner add -> check(latest.isLearner(add.server()), "an added learner is a learner");
            case RaftAction.RemoveServer remove ->
                checkNot(latest.isMember(remove.server()), "a removed server is not a member");
            case RaftAction.ChangeVoters wanted -> {
                for (int id = 0; id < server.servers; id++) {
                    check(latest.isVoter(id) == wanted.voters().contains(id), "the voters are the requested ones");
                }
            }
            case RaftAction.TransferLeadership _ -> {}
        }
    }

    private boolean isCommitted() {
        return server.log.configurations().latestIndex() <= server.commitIndex;
    }

    /** A requested change that has not completed. */
    private static final class Change {

        private final RaftAction action;
        private final long requestedNanos;

        /** The catch-up of the new voters, while it is in progress. */
        private @Nullable CatchUp catchUp;

        /** When the catch-up is to be reported as slow. */
        private long slowFromNanos = Long.MAX_VALUE;

        /** Whether the log has an entry for this change that is not yet known to be committed. */
        private boolean isProposed;

        Change(RaftAction action, long requestedNanos) {
            this.action = action;
            this.requestedNanos = requestedNanos;
        }
    }
}
