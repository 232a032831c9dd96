package dev.lockstep.measure;

import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.FaultType;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.Observer;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Roles;
import java.util.List;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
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
    private final int[] leaders;
    private final NavigableSet<Long> faultsNanos = new ConcurrentSkipListSet<>();

    /** When each group got a leader. The first election is no change. */
    private final List<NavigableSet<Long>> electionsNanos;

    /**
     * Creates the observer of one run.
     *
     * @param roles a new tracker, which this observer feeds
     */
    public Disturbances(GroupIds ids, Roles roles, ClientMeasure clients) {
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
        return Stream.concat(Stream.of(FaultEvent.Began.class), roles.interests().stream())
                .distinct()
                .toList();
    }

    @Override
    public boolean isDeferrable() {
        return clients.isDeferrable() && (roleEvents.length == 0 || roles.isDeferrable());
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof FaultEvent.Began began
                && FaultType.of(began.fault()).scope() != FaultType.Scope.PLAN) {
            faultsNanos.add(timeNanos);
            clients.bounds().disturbed(timeNanos);
        }
        if (LeaderMeasure.isAny(roleEvents, event)) {
            roles.observe(timeNanos, node, event);
            if (node != NO_NODE) {
                followLeader(timeNanos, ids.groupOf(node));
            }
        }
    }

    private void followLeader(long timeNanos, int group) {
        int leader = GroupIds.leaderOf(roles, group);
        if (leader != NO_NODE && leader != leaders[group]) {
            electionsNanos.get(group).add(timeNanos);
        }
        leaders[group] = leader;
    }

    /** Returns whether a fault began, or the leader of a group changed, strictly between two times. */
    boolean occurredBetween(int group, long fromNanos, long untilNanos) {
        NavigableSet<Long> elections = electionsNanos.get(group);
        Long fault = faultsNanos.higher(fromNanos);
        Long change = elections.isEmpty() ? null : elections.higher(Math.max(fromNanos, elections.first()));
        return (fault != null && fault < untilNanos) || (change != null && change < untilNanos);
    }

    /** Returns when the last fault before a time began, or {@link Waiter#NONE}. */
    long lastFaultBefore(long timeNanos) {
        Long fault = faultsNanos.lower(timeNanos);
        return fault == null ? Waiter.NONE : fault;
    }
}
