package dev.lockstep.scenario.checks;

import dev.lockstep.check.Examined;
import dev.lockstep.check.FailedCode;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.ViolationFacts;
import dev.lockstep.data.Comparators;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.PartitionedObserver;
import dev.lockstep.measure.waits.Watchdog;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Liveness;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.faults.ProtocolTimeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The outages that known failures cause in one run. Each covers its node's group from the crash until the node has restarted and had
 * time to recover. This is an invariant only so that hosts deliver the restarts to it.
 *
 * <p>A stall or missed deadline is covered until 15 timeouts after the restart, or a longer deadline of the scenario's
 * checks, and ends the check that found it. A client's crash covers only that client. For starvation, the crash is an
 * ordinary fault. A lost message is covered if it was sent during the outage or the grace period before it; that outage
 * ends with the first delivery after the restart, or a grace period later. An unreadable server counts as a tolerated
 * exit, or as a stall if another kind of node crashed.
 */
final class KnownCrashes implements Invariant, PartitionedObserver {

    private static final long NEVER = Long.MAX_VALUE;

    private final Scenario scenario;
    private final GroupIds groups;
    private final List<Outage> outages = new ArrayList<>();

    /** The index of the outage of each node that is down. */
    private final Map<Integer, Integer> open = new HashMap<>();

    /** The time for which the named known failure kept a node down. */
    record Outage(String failure, int node, int nodeInGroup, long crashNanos, long restartNanos) {
        boolean covers(long timeNanos, Duration recovery) {
            return crashNanos <= timeNanos && timeNanos - recovery.toNanos() <= restartNanos;
        }
    }

    KnownCrashes(Scenario scenario) {
        this.scenario = scenario;
        this.groups = GroupIds.of(scenario.groups(), scenario.cluster());
    }

    synchronized void add(String failure, int node, long timeNanos) {
        open.put(node, outages.size());
        outages.add(new Outage(failure, node, groups.within(node), timeNanos, NEVER));
    }

    /** Returns the outages of a group, or all for -1, in the order of time. */
    synchronized List<Outage> in(int group) {
        return outages.stream()
                .filter(outage -> group < 0 || groups.groupOf(outage.node) == group)
                .sorted(Comparator.comparingLong(Outage::crashNanos).thenComparingInt(Outage::node))
                .toList();
    }

    /** Returns the outage that may explain a wait, which is reported at this time. */
    Optional<Outage> explaining(Violation wait, long nowNanos) {
        ViolationFacts facts = wait.facts();
        int group = Objects.requireNonNullElse(
                facts.group(),
                facts.nodes().isEmpty() ? -1 : groups.groupOf(facts.nodes().get(0)));
        Long occurred = facts.occurredNanos();
        if (occurred != null && wait.invariant().equals(Watchdog.NAME)) {
            return Optional.empty(); // starvation already allows for the nodes that are down
        }
        // a wait may be dated by the crash that ended it
        long timeNanos = occurred == null ? nowNanos : occurred - 1;
        Duration recovery = recovery();
        // the final reads make their own allowance for a server's exit
        int ownServers = wait.invariant().equals(ExternalSystem.FINAL_READS)
                ? groups.one().servers()
                : 0;
        return in(group).stream()
                .filter(outage -> outage.nodeInGroup >= ownServers && outage.covers(timeNanos, recovery))
                .filter(outage ->
                        groups.all().isReplica(outage.node) || facts.nodes().contains(outage.node) || ownServers > 0)
                .findFirst();
    }

    /** Returns an outage from which a group may not have recovered when the load ends. */
    Optional<Outage> atEnd(int group) {
        return in(group).stream()
                .filter(outage -> outage.restartNanos
                        >= scenario.duration().minus(recovery()).toNanos())
                .findFirst();
    }

    /** Returns the time to recover from a restart. It is at least every deadline that would apply after a fault. */
    Duration recovery() {
        Checks checks = scenario.checks();
        Duration hop = checks.synchronousHop();
        Liveness liveness = checks.liveness();
        Duration usual = Collections.max(ProtocolTimeouts.of(scenario.deployment()))
                .multipliedBy(ExternalSystem.TIMEOUTS_TO_RECOVER);
        return Stream.of(
                        checks.recovery(),
                        checks.hasSetWatchdog() ? checks.watchdog() : null,
                        liveness == null ? null : liveness.within(),
                        hop == null ? null : scenario.deployment().patience(new Synchrony(Duration.ZERO, hop)))
                .filter(Objects::nonNull)
                .reduce(usual, Comparators::max);
    }

    @Override
    public String name() {
        return FailedCode.NODE;
    }

    @Override
    public Examined examined() {
        return Examined.nothing("it only follows restarts");
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(NodeLifecycle.Started.class);
    }

    @Override
    public synchronized void observe(long timeNanos, int node, ProtocolEvent event) {
        Integer index = event instanceof NodeLifecycle.Started ? open.remove(node) : null;
        if (index != null) {
            Outage outage = outages.get(index);
            outages.set(index, new Outage(outage.failure, node, outage.nodeInGroup, outage.crashNanos, timeNanos));
        }
    }
}
