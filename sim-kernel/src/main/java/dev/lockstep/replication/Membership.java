package dev.lockstep.replication;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.Core;
import dev.lockstep.protocol.LivenessRule;
import dev.lockstep.protocol.QuorumRule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a group is required to make progress while its membership changes. Servers report only committed
 * configurations, but also act on uncommitted ones. The connected replicas must therefore be a quorum of each server's
 * latest configuration that is not superseded, both with and without every unfinished change.
 */
final class Membership implements QuorumRule, LivenessRule {

    private final BitSet[] configurations;
    private final IntUnaryOperator quorumOfVoters;

    /** The distinct configurations, in the order in which they were first reported. */
    private final List<BitSet> history = new ArrayList<>();

    /** For each server, the sequence number of its latest report. */
    private final long[] reportNumbers;

    private long reports;

    /**
     * The unfinished actions by request id. A rejected change stays here, because it may have timed out and can still
     * take effect.
     */
    private final TreeMap<Integer, GroupAction> unfinished = new TreeMap<>();

    private final Leaders leaders = new Leaders();
    private final long[] positions;
    private long highestApplied;

    Membership(int replicas, int initialVoters, IntUnaryOperator quorumOfVoters) {
        this.quorumOfVoters = quorumOfVoters;
        BitSet initial = new BitSet();
        initial.set(0, initialVoters);
        configurations = new BitSet[replicas];
        Arrays.fill(configurations, initial);
        positions = new long[replicas];
        reportNumbers = new long[replicas];
        history.add(initial);
    }

    @Override
    public List<Class<? extends ProtocolEvent>> membershipEvents() {
        return List.of(ReplicaEvent.MembersChanged.class);
    }

    @Override
    public void follow(int node, ProtocolEvent event) {
        if (event instanceof ReplicaEvent.MembersChanged changed) {
            configurations[node] = new BitSet();
            changed.voters().forEach(configurations[node]::set);
            reportNumbers[node] = ++reports;
            if (!history.contains(configurations[node])) {
                history.add(configurations[node]);
            }
        } else if (event instanceof AdministrationEvent.Requested requested
                && requested.action() instanceof GroupAction action) {
            unfinished.put(requested.requestId(), action);
        } else if (event instanceof AdministrationEvent.Done done) {
            unfinished.remove(done.requestId());
        }
    }

    @Override
    public void follow(long timeNanos, int node, ProtocolEvent event) {
        follow(node, event);
        leaders.observe(timeNanos, node, event);
        if (event instanceof ReplicaEvent.Applied applied) {
            positions[node] = applied.index();
            highestApplied = Math.max(highestApplied, applied.index());
        } else if (event instanceof ReplicaEvent.SnapshotInstalled installed) {
            // a snapshot may end with entries that no state machine sees
            positions[node] = Math.max(0, Math.min(installed.index(), highestApplied));
        } else if ((event instanceof NodeLifecycle.Started || event instanceof ReplicaEvent.Restarted)
                && node < positions.length) {
            positions[node] = 0;
        }
    }

    @Override
    public boolean counts(int member, int leader) {
        return isCertainVoter(member) && isCertainVoter(leader);
    }

    @Override
    public boolean isQuorum(BitSet connected, int leader, int quorum) {
        if (connected.cardinality() == configurations.length) {
            int voters = configurations[leader].cardinality();
            return voters == 0 || quorumOfVoters.applyAsInt(voters) <= voters;
        }
        return !mayBeRemoved(leader)
                && IntStream.range(0, configurations.length)
                        .filter(server -> !isSuperseded(server, leader, connected))
                        .mapToObj(server -> configurations[server])
                        .allMatch(voters -> voters.get(leader) && hasQuorum(connected, voters));
    }

    /**
     * Returns whether a server takes no part and has an older configuration than the leader. Both orders must agree,
     * because a configuration can recur, and a restarted server reports old ones again.
     */
    private boolean isSuperseded(int server, int leader, BitSet connected) {
        return !(connected.get(server) && configurations[leader].get(server))
                && reportNumbers[server] < reportNumbers[leader]
                && history.indexOf(configurations[server]) < history.indexOf(configurations[leader]);
    }

    @Override
    public String obstacle() {
        return "the connected replicas are not a quorum of every configuration that may be in effect";
    }

    @Override
    public @Nullable String obstacle(Core core) {
        BitSet members = core.members();
        return members.stream().anyMatch(leader -> isQuorum(members, leader, 0)) ? null : obstacle();
    }

    /**
     * Exempts all replicas if the leader is outside the core, since it may have a majority without reaching every
     * replica of the core.
     */
    @Override
    public long position(int replica, Core core) {
        int leader = leaders.leader();
        boolean mustAdvance = leader != ClientMessage.NOBODY && core.members().get(leader) && isCertainVoter(replica);
        return mustAdvance ? positions[replica] : EXEMPT;
    }

    @Override
    public String positionName() {
        return "applied index";
    }

    /** Assumes the worst: each unfinished change takes effect if it adds an unreachable voter or removes a connected one. */
    private boolean hasQuorum(BitSet connected, BitSet committed) {
        BitSet voters = (BitSet) committed.clone();
        for (GroupAction action : unfinished.values()) {
            if (connected.get(action.server()) ? removesVoter(action) : action instanceof GroupAction.AddServer) {
                voters.set(action.server(), !connected.get(action.server()));
            }
        }
        int size = voters.cardinality();
        voters.and(connected);
        return size > 0 && voters.cardinality() >= quorumOfVoters.applyAsInt(size);
    }

    private boolean isCertainVoter(int replica) {
        return Arrays.stream(configurations).allMatch(voters -> voters.get(replica)) && !mayBeRemoved(replica);
    }

    private boolean mayBeRemoved(int replica) {
        return unfinished.values().stream().anyMatch(action -> action.server() == replica && removesVoter(action));
    }

    /** Returns whether the action may remove a voter. Some libraries demote a voter that is added as a learner. */
    private static boolean removesVoter(GroupAction action) {
        return action instanceof GroupAction.RemoveServer || action instanceof GroupAction.AddLearner;
    }
}
