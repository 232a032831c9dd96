package dev.lockstep.raft.invariants;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;
import static dev.lockstep.raft.RaftMessage.NOBODY;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.raft.Configuration;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.RoleName;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Checks that an undisturbed cluster elects a leader promptly and keeps it (§5.2, §5.6). A server that is unaware of
 * its removal may keep requesting votes, but must not receive them (dissertation 4.2.3).
 */
public final class SteadyLeadership implements Invariant {

    private final StabilityTracker tracker;
    /** Without stickiness, a removed server may depose leaders (dissertation 4.2.3). */
    private final boolean stickiness;

    private final int servers;
    private long endNanos;
    private boolean wasDue;
    private long quietPeriods;

    /** Creates the check for one run. */
    public SteadyLeadership(RaftOptions options, int servers, Configuration initial, Synchrony synchrony) {
        this.servers = servers;
        stickiness = options.elections().stickiness();
        tracker = new StabilityTracker(options, servers, initial, synchrony);
    }

    @Override
    public String name() {
        return "steady-leadership";
    }

    @Override
    public Examined examined() {
        return Examined.of(quietPeriods, "quiet periods");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (isDue(timeNanos)) {
            requireLeader();
            if (event instanceof RaftEvent.RoleChanged changed) {
                requireNoElection(node, changed);
            }
        }
        tracker.update(timeNanos, node, event);
    }

    @Override
    public void finish(long endNanos) {
        this.endNanos = endNanos;
        if (isDue(endNanos)) {
            requireLeader();
        }
    }

    @Override
    public List<Undecided> undecided() {
        return tracker.isDue(endNanos) ? List.of() : List.of(tracker.undecided(name(), endNanos));
    }

    /** Returns whether the cluster must have a leader now, and counts the periods in which it must. */
    private boolean isDue(long timeNanos) {
        boolean isDue = tracker.isDue(timeNanos);
        quietPeriods += isDue && !wasDue ? 1 : 0;
        wasDue = isDue;
        return isDue;
    }

    private void requireLeader() {
        if (tracker.leader() == NOBODY) {
            throw violation("there is no leader" + quiet())
                    .rule("no-leader")
                    .nodes(IntStream.range(0, servers).toArray());
        }
    }

    private void requireNoElection(int node, RaftEvent.RoleChanged changed) {
        Configuration members = tracker.members();
        if (members == null || (!stickiness && members.voters().cardinality() < servers)) {
            return;
        }
        if (changed.to() != RoleName.FOLLOWER && RequiredQuorums.isVoter(members, node)) {
            throw violation("server " + node + " became " + changed.to() + " in term " + changed.term()
                            + " though server " + tracker.leader() + " leads" + quiet())
                    .rule("needless-election")
                    .nodes(node, tracker.leader())
                    .term(changed.term());
        }
    }

    private String quiet() {
        return ", more than " + tracker.boundNanos() / NANOS_PER_SECOND + " s after the last disturbance at "
                + tracker.undisturbedSinceNanos() / NANOS_PER_SECOND + " s";
    }
}
