package dev.lockstep.measure;

import static dev.lockstep.measure.Availability.NEVER;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.Observer;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Roles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides from when faults may have delayed service, which ends the {@link Startup}. A fault is harmless while it affects only
 * followers, the other replicas include a quorum, and no leader loses its role. Any other fault counts, unless the cluster has
 * recovered from it before the load starts.
 */
@Internal
public final class FaultHarm implements Observer {

    private static final int NO_NODE = -1;

    private final GroupIds ids;
    private final Roles roles;
    private final Class<?>[] roleEvents;
    private final Class<?>[] membershipEvents;

    /** Empty if there is no leader role. */
    private final List<Quorum> quorums;

    private final int[] leaders;
    private final Startup startup;
    private final OutageCauses causes;
    private final long loadStartNanos;

    /** The replicas of each active fault, by its index. */
    private final SortedMap<Integer, int[]> active = new TreeMap<>();

    /** The number of active faults on each replica, and of those among them that would delay a leader. */
    private final int[] faults;

    private final int[] delays;
    private long firstHarmNanos = NEVER;

    /**
     * Creates the observer of one run.
     *
     * @param roles a new tracker, which this observer feeds. Without a leader role, every fault counts
     * @param quorum creates the quorum of one group. If its size is unknown, every fault counts
     */
    public FaultHarm(
            GroupIds ids,
            Roles roles,
            Supplier<Quorum> quorum,
            Duration loadStart,
            WindowBounds bounds,
            OutageCauses causes) {
        boolean hasLeader = roles.leaderRole() != null;
        this.ids = ids;
        this.roles = roles;
        this.quorums =
                Stream.generate(quorum).limit(hasLeader ? ids.groups() : 0).toList();
        this.roleEvents = roles.interests().toArray(new Class<?>[0]);
        this.membershipEvents =
                hasLeader ? quorums.get(0).membershipEvents().toArray(new Class<?>[0]) : new Class<?>[0];
        this.leaders = IntStream.range(0, ids.groups())
                .map(group -> GroupIds.leaderOf(roles, group))
                .toArray();
        this.startup = bounds.startup();
        this.causes = causes;
        this.loadStartNanos = loadStart.toNanos();
        this.faults = new int[ids.all().replicas()];
        this.delays = new int[faults.length];
    }

    /** Returns whether a fault is no worse for the other nodes than the absence of those that it names. */
    static boolean isConfinedToItsNodes(Fault fault) {
        FaultType type = FaultType.of(fault);
        return (type == FaultType.ISOLATE && !FaultType.sparesATransport(fault))
                || (type.scope() == FaultType.Scope.NODE
                        && type != FaultType.OVERLOAD
                        && !FaultType.mayLoseSyncedData(fault));
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        List<Class<? extends ProtocolEvent>> all = new ArrayList<>(List.of(FaultEvent.class));
        if (!quorums.isEmpty()) {
            all.addAll(roles.interests());
            all.addAll(quorums.get(0).membershipEvents());
        }
        return all.stream().distinct().toList();
    }

    @Override
    public boolean isDeferrable() {
        return quorums.isEmpty() || roles.isDeferrable();
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof FaultEvent.Began began
                && FaultType.of(began.fault()).scope() != FaultType.Scope.PLAN) {
            begin(timeNanos, began);
        } else if (event instanceof FaultEvent.Ended ended) {
            end(timeNanos, ended);
        }
        if (node != NO_NODE && LeaderMeasure.isAny(membershipEvents, event)) {
            quorums.get(ids.groupOf(node)).follow(ids.within(node), event);
        }
        if (!quorums.isEmpty() && LeaderMeasure.isAny(roleEvents, event)) {
            roles.observe(timeNanos, node, event);
            if (node != NO_NODE) {
                followLeader(timeNanos, ids.groupOf(node));
            }
        }
    }

    private void begin(long timeNanos, FaultEvent event) {
        Fault fault = event.fault();
        causes.faultChanged(timeNanos);
        startup.faultBegan(timeNanos);
        int[] replicas = replicasOf(fault);
        active.put(event.index(), replicas);
        count(fault, replicas, 1);
        boolean isHarmful = firstHarmNanos != NEVER
                || replicas.length == 0
                || !Arrays.stream(replicas).map(ids::groupOf).distinct().allMatch(this::isUnharmed);
        update(timeNanos, isHarmful);
        if (FaultType.of(fault).end() == FaultType.End.INSTANT) {
            end(timeNanos, event);
        }
    }

    private void end(long timeNanos, FaultEvent event) {
        int[] replicas = active.remove(event.index());
        if (replicas != null) {
            causes.faultChanged(timeNanos);
            count(event.fault(), replicas, -1);
            update(timeNanos, false);
        }
    }

    /** Returns the replicas to which a fault is confined, or none if it cannot be harmless. */
    private int[] replicasOf(Fault fault) {
        if (quorums.isEmpty()
                || !isConfinedToItsNodes(fault)
                || fault.targets().stream().anyMatch(MachineTargets::isUnresolved)) {
            return new int[0];
        }
        List<NodeTarget> nodes = fault.targets().stream()
                .flatMap(target -> MachineTargets.nodes(target, ids.all()))
                .toList();
        return nodes.stream().allMatch(node -> !node.isRole() && ids.all().isReplica(node.id()))
                ? nodes.stream().mapToInt(NodeTarget::id).toArray()
                : new int[0];
    }

    private void count(Fault fault, int[] replicas, int change) {
        boolean isDrift = fault instanceof NodeFault.Clock clock && clock.step().isZero();
        for (int replica : replicas) {
            faults[replica] += change;
            delays[replica] += isDrift ? 0 : change;
        }
    }

    private boolean isUnharmed(int group) {
        BitSet healthy = new BitSet();
        for (int replica = 0; replica < ids.one().replicas(); replica++) {
            healthy.set(replica, faults[ids.inRun(group, replica)] == 0);
        }
        Quorum quorum = quorums.get(group);
        return !isDelayed(leaders[group]) && quorum.size() > 0 && quorum.existsIn(healthy);
    }

    private boolean isDelayed(int leader) {
        return ids.all().isReplica(leader) && delays[leader] > 0;
    }

    private void followLeader(long timeNanos, int group) {
        int previous = leaders[group];
        leaders[group] = GroupIds.leaderOf(roles, group);
        if (leaders[group] != previous) {
            causes.leaderChanged(group, timeNanos);
            if (startup.anyFaultNanos() != NEVER) {
                update(timeNanos, previous != NO_NODE || isDelayed(leaders[group]));
            }
        }
    }

    private void update(long timeNanos, boolean isHarmful) {
        if (isHarmful) {
            firstHarmNanos = Math.min(firstHarmNanos, timeNanos);
        }
        if (isOverBeforeLoad(timeNanos)) {
            firstHarmNanos = NEVER;
        }
        startup.setFirstFault(firstHarmNanos);
    }

    /** Timeouts that backed off during the faults can take as long again to expire. */
    private boolean isOverBeforeLoad(long nowNanos) {
        return firstHarmNanos != NEVER
                && active.isEmpty()
                && loadStartNanos - nowNanos >= Math.max(Startup.SETTLING_NANOS, nowNanos - firstHarmNanos)
                && (quorums.isEmpty() || Arrays.stream(leaders).noneMatch(leader -> leader == NO_NODE));
    }
}
