package dev.lockstep.measure.cluster;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.FaultHandler.Slowdown;
import dev.lockstep.fault.FaultType;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.measure.ClusterOverTime;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Roles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the leader of every group, for any protocol with that role. A group is available while its leader
 * {@linkplain LeaderReach reaches a quorum}, whether or not it has operations or sends messages. {@link Availability}
 * is the clients' view, which cannot see an idle group.
 */
@Internal
public final class LeaderMeasure implements Measure {

    /** The most groups that were unavailable at once. */
    public static final String UNAVAILABLE_MAX = "unavailableGroupsMax";

    /** The time for which groups were unavailable, summed over the groups. */
    public static final String UNAVAILABLE_SECONDS = "unavailableGroupSeconds";

    private static final int NO_NODE = -1;

    private final GroupIds ids;
    private final Roles roles;
    private final Class<?>[] roleEvents;
    private final List<Quorum> quorums;
    private final Class<?>[] membershipEvents;
    private final int[] leaders;
    private final LeaderReach reach;
    private final BitSet faultyGroups = new BitSet();
    private final UnavailableGroups unavailable;
    private final @Nullable MachineLeaders machines;

    /**
     * Creates the observer of one run.
     *
     * @param roles a new tracker with a leader role. This observer feeds it, so that both may be deferred together
     * @param quorum creates the quorum of one group; an unknown size means a majority
     * @param isStandstill whether a replica with this slowdown counts as unresponsive
     */
    public LeaderMeasure(
            GroupIds ids,
            Roles roles,
            Supplier<Quorum> quorum,
            BiPredicate<Integer, Slowdown> isStandstill,
            Duration duration,
            Duration measureFrom) {
        this.ids = ids;
        this.roles = roles;
        this.roleEvents = roles.interests().toArray(new Class<?>[0]);
        this.quorums = Stream.generate(() -> quorum.get().orSize(ids.one().majority()))
                .limit(ids.groups())
                .toList();
        this.membershipEvents = quorums.get(0).membershipEvents().toArray(new Class<?>[0]);
        this.leaders = new int[ids.groups()];
        Arrays.fill(leaders, NO_NODE);
        this.reach = new LeaderReach(ids, isStandstill);
        this.unavailable = new UnavailableGroups(ids.groups(), duration);
        this.machines = ids.all().placement() == null ? null : new MachineLeaders(ids, duration, measureFrom);
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        List<Class<? extends ProtocolEvent>> all = new ArrayList<>(roles.interests());
        all.addAll(List.of(NodeLifecycle.class, FaultEvent.class));
        all.addAll(quorums.get(0).membershipEvents());
        if (machines != null) {
            all.add(ClientEvent.Succeeded.class);
        }
        return all.stream().distinct().toList();
    }

    @Override
    public boolean isDeferrable() {
        return roles.isDeferrable();
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        advanceTo(timeNanos);
        boolean concernsMembers = node >= 0 && isAny(membershipEvents, event);
        if (concernsMembers) {
            quorums.get(ids.groupOf(node)).follow(ids.within(node), event);
        }
        boolean concernsRoles = isAny(roleEvents, event);
        if (concernsRoles) {
            roles.observe(timeNanos, node, event);
        }
        if (event instanceof FaultEvent fault) {
            follow(fault);
        } else if (machines != null
                && event instanceof ClientEvent.Succeeded
                && ids.all().isClient(node)) {
            machines.succeeded(ids.groupOf(node), timeNanos);
        } else if (event instanceof NodeLifecycle lifecycle && ids.all().isReplica(node)) {
            follow(node, lifecycle);
        } else if (concernsMembers || (concernsRoles && node != NO_NODE)) {
            update(ids.groupOf(node));
        }
    }

    private void advanceTo(long timeNanos) {
        unavailable.advanceTo(timeNanos);
        if (machines != null) {
            machines.advanceTo(timeNanos);
        }
    }

    public static boolean isAny(Class<?>[] types, ProtocolEvent event) {
        for (Class<?> type : types) {
            if (type.isInstance(event)) {
                return true;
            }
        }
        return false;
    }

    private void follow(FaultEvent event) {
        if (reach.apply(event)) {
            reach.replicasOf(event.fault().targets())
                    .map(ids::groupOf)
                    .distinct()
                    .forEach(group -> {
                        faultyGroups.set(group);
                        if (GroupIds.leaderOf(roles, group) != NO_NODE || !isConfinedToItsNodes(event.fault())) {
                            unavailable.endStartup(group);
                        }
                        update(group);
                    });
        }
    }

    /** Returns whether a fault is no worse for the other nodes than the absence of those that it names. */
    private static boolean isConfinedToItsNodes(Fault fault) {
        FaultType type = FaultType.of(fault);
        return (type == FaultType.ISOLATE && !FaultType.sparesATransport(fault))
                || (type.scope() == FaultType.Scope.NODE
                        && type != FaultType.OVERLOAD
                        && !FaultType.mayLoseSyncedData(fault));
    }

    private void follow(int replica, NodeLifecycle event) {
        if (event instanceof NodeLifecycle.Crashed || event instanceof NodeLifecycle.Started) {
            reach.setCrashed(replica, event instanceof NodeLifecycle.Crashed);
        }
        update(ids.groupOf(replica));
    }

    private void update(int group) {
        int holder = GroupIds.leaderOf(roles, group);
        int leader = ids.all().isReplica(holder) ? holder : NO_NODE;
        if (machines != null && leader != leaders[group]) {
            machines.leaderChanged(group, leaders[group], leader);
        }
        leaders[group] = leader;
        if (faultyGroups.get(group) && unavailable.isStarting(group) && !canElect(group)) {
            unavailable.endStartup(group);
        }
        unavailable.update(group, leader != NO_NODE && reach.reachesQuorum(leader, quorums.get(group)));
    }

    private boolean canElect(int group) {
        return IntStream.range(0, ids.one().replicas())
                .anyMatch(replica -> reach.reachesQuorum(ids.inRun(group, replica), quorums.get(group)));
    }

    @Override
    public void report(long endNanos, Report report) {
        // an interval that ends with the run stays open, so that it includes the events of the last instant
        advanceTo(endNanos - 1);
        unavailable.advanceTo(endNanos);
        unavailable.report(report);
    }

    /** Returns the leaders and their load by machine, or null if the replicas do not share machines. */
    public @Nullable MachineLeaders machines() {
        return machines;
    }

    /** Returns {@link ClusterOverTime#unavailableGroups}. Call this after the metrics have been reported. */
    public List<Integer> unavailableOverTime() {
        return unavailable.peaks();
    }

    /** Returns {@link ClusterOverTime#groupIntervalSeconds} for a run of the given duration. */
    public static double intervalSeconds(Duration duration) {
        return UnavailableGroups.intervalNanos(duration) / NANOS_PER_SECOND;
    }
}
