package dev.lockstep.measure.availability;

import com.google.common.collect.Maps;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.Observer;
import dev.lockstep.measure.ClientMeasure;
import dev.lockstep.measure.cluster.LeaderMeasure;
import dev.lockstep.measure.cluster.Quorum;
import dev.lockstep.measure.cluster.QuorumConnectivity;
import dev.lockstep.measure.window.ObservedPeriod;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Roles;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Records when faults begin and leaders change. This observer may be ahead of the client-side metrics that read it, on another
 * thread, but never behind them.
 */
@Internal
public final class Disturbances implements Observer {

    private static final int NO_NODE = -1;

    private final GroupIds ids;
    private final Roles roles;
    private final Class<?>[] roleEvents;
    private final ClientMeasure clients;
    private final Supplier<Quorum> quorum;
    private final int[] leaders;
    private final NavigableSet<Long> faultsNanos = new ConcurrentSkipListSet<>();

    /** The faults that have begun, and when some have ended, by their index in the plan. */
    private final Map<Integer, Fault> faults = new ConcurrentSkipListMap<>();

    private final Map<Integer, Long> endsNanos = new ConcurrentSkipListMap<>();

    /** When each group got a leader. The first election is no change. */
    private final List<NavigableSet<Long>> electionsNanos;

    /**
     * Creates the observer of one run.
     *
     * @param roles a new tracker, which this observer feeds
     * @param quorum creates the quorum of one group
     */
    public Disturbances(GroupIds ids, Roles roles, Supplier<Quorum> quorum, ClientMeasure clients) {
        this.quorum = quorum;
        this.ids = ids;
        this.roles = roles.leaderRole() == null ? Roles.NONE : roles;
        this.roleEvents = this.roles.interests().toArray(new Class<?>[0]);
        this.clients = clients;
        this.leaders = new int[ids.groups()];
        this.electionsNanos = Stream.<NavigableSet<Long>>generate(ConcurrentSkipListSet::new)
                .limit(ids.groups())
                .toList();
        IntStream.range(0, ids.groups()).forEach(group -> {
            leaders[group] = NO_NODE;
            followLeader(0, group);
        });
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return Stream.concat(Stream.of(FaultEvent.Began.class, FaultEvent.Ended.class), roles.interests().stream())
                .distinct()
                .toList();
    }

    @Override
    public boolean isDeferrable() {
        return clients.isDeferrable() && (roleEvents.length == 0 || roles.isDeferrable());
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof FaultEvent.Began began && disturbs(began)) {
            faultsNanos.add(timeNanos);
            faults.put(began.index(), began.fault());
            endsNanos.remove(began.index());
            clients.bounds().disturbed(timeNanos);
        } else if (event instanceof FaultEvent.Ended ended) {
            endsNanos.put(ended.index(), timeNanos);
        }
        if (LeaderMeasure.isAny(roleEvents, event)) {
            roles.observe(timeNanos, node, event);
            if (node != NO_NODE) {
                followLeader(timeNanos, ids.groupOf(node));
            }
        }
    }

    public static boolean disturbs(FaultEvent.Began began) {
        return FaultType.of(began.fault()).scope() != FaultType.Scope.PLAN;
    }

    private void followLeader(long timeNanos, int group) {
        int leader = GroupIds.leaderOf(roles, group);
        if (leader != NO_NODE && leader != leaders[group]) {
            electionsNanos.get(group).add(timeNanos);
        }
        leaders[group] = leader;
    }

    /** Returns whether the leader of a group changed strictly between two times. */
    boolean leaderChangedBetween(int group, long fromNanos, long untilNanos) {
        NavigableSet<Long> elections = electionsNanos.get(group);
        Long change = elections.isEmpty() ? null : elections.higher(Math.max(fromNanos, elections.first()));
        return change != null && change < untilNanos;
    }

    /**
     * Returns whether the faults that were active after a time may have stopped a group. They have not if its leader has stayed, and has
     * remained connected to a quorum and a client. Call this after the run.
     */
    boolean mayHaveStopped(int group, long sinceNanos) {
        QuorumConnectivity links =
                new QuorumConnectivity(ids.one(), node -> ids.groupOf(node) == group ? ids.within(node) : NO_NODE);
        for (Fault fault : Maps.filterKeys(
                        faults, index -> endsNanos.getOrDefault(index, ObservedPeriod.NEVER) > sinceNanos)
                .values()) {
            // connectivity does not show which messages these faults withhold
            if (FaultType.of(fault) == FaultType.BYZANTINE || FaultType.of(fault) == FaultType.DROP_MESSAGES) {
                return true;
            }
            MachineTargets.expand(fault, ids.all()).forEach(links::begin);
        }
        Quorum needed = quorum.get().orSize(ids.one().majority());
        if (roles.leaderRole() == null) {
            // a protocol that needs a quorum may have a leader without declaring it
            return needed.isAnyReplica() ? !links.servesAClient(needed) : !links.isComplete();
        }
        return leaders[group] == NO_NODE
                || leaderChangedBetween(group, sinceNanos, ObservedPeriod.NEVER)
                || !links.servesAClient(ids.within(leaders[group]), needed);
    }

    /** Returns when the first fault at or after a time began, or {@link ObservedPeriod#NEVER}. */
    long firstFaultFrom(long timeNanos) {
        Long fault = faultsNanos.ceiling(timeNanos);
        return fault == null ? ObservedPeriod.NEVER : fault;
    }

    /** Returns when the last fault before a time began, or {@link Waiter#NONE}. */
    long lastFaultBefore(long timeNanos) {
        Long fault = faultsNanos.lower(timeNanos);
        return fault == null ? Waiter.NONE : fault;
    }
}
