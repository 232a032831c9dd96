package dev.lockstep.scenario.checks;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.machine.Traffic;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.BoundedTraffic;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.ProtocolTimeouts;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a built-in protocol sends a bounded number of messages for each operation and timer. A storm, such as a retry
 * for every response, may delay no operation enough to miss a deadline. It runs with {@code checks.synchronousHop}.
 *
 * <p>The causes of messages are operations, administrative actions, starts and crashes of nodes, and periods: one for each
 * group, and one for each operation that waits through it. A period is the shortest duration among the protocol's options.
 * Each cause may lead to a few messages between every replica and every node of its group.
 */
final class StormCheck implements Invariant {

    private static final String NAME = "no-storm";

    /** The messages for each cause and pair of nodes. Generated runs of the built-in protocols need fewer than two. */
    private static final int ALLOWANCE = 16;

    private final BoundedTraffic protocol;
    private final int groups;
    private final double pairs;
    private final double periodNanos;
    private final int[] waiting;

    private @Nullable Simulation simulation;
    private boolean hasByzantineNode;
    private long allWaiting;
    private long lastNanos;
    private double causes;
    private long operations;

    StormCheck(Scenario scenario, BoundedTraffic protocol) {
        Cluster cluster = scenario.cluster();
        this.protocol = protocol;
        this.groups = scenario.groups();
        this.pairs = (double) cluster.replicas() / groups * cluster.size() / groups;
        this.waiting = new int[cluster.size()];
        this.periodNanos = (double) Stream.concat(
                        ProtocolTimeouts.of(scenario.deployment()).stream(),
                        ProtocolTimeouts.durations(scenario.deployment().options()).values().stream())
                .filter(duration -> duration.compareTo(Duration.ZERO) > 0)
                .min(Comparator.naturalOrder())
                .orElseThrow()
                .toNanos();
    }

    void watch(Simulation simulation) {
        this.simulation = simulation;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.class, AdministrationEvent.Requested.class, NodeLifecycle.class);
    }

    @Override
    public Examined examined() {
        if (simulation == null) {
            return Examined.nothing("it counts the messages of a simulation");
        }
        return hasByzantineNode
                ? Examined.nothing("a Byzantine node may send any number of messages")
                : Examined.of(operations, "operations");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        countPeriodsUntil(timeNanos);
        if (event instanceof ClientEvent.Invoked) {
            causes++;
            operations++;
            addWaiting(node, 1);
        } else if (event instanceof ClientEvent) {
            addWaiting(node, -1);
        } else {
            causes++;
            hasByzantineNode |= event instanceof NodeLifecycle.Compromised;
            addWaiting(node, event instanceof NodeLifecycle.Crashed ? -waiting[node] : 0);
        }
    }

    private void addWaiting(int node, int change) {
        if (change != 0) {
            waiting[node] += change;
            allWaiting += change;
        }
    }

    private void countPeriodsUntil(long timeNanos) {
        if (timeNanos > lastNanos) {
            causes += (groups + allWaiting) * ((timeNanos - lastNanos) / periodNanos);
            lastNanos = timeNanos;
        }
    }

    @Override
    public void finish(long endNanos) {
        if (simulation == null || hasByzantineNode) {
            return;
        }
        countPeriodsUntil(endNanos);
        List<Traffic.Kind> kinds = simulation.traffic().kinds().stream()
                .filter(kind -> !protocol.bulkMessages().contains(kind.name()))
                .toList();
        long messages = kinds.stream().mapToLong(Traffic.Kind::messages).sum();
        double limit = ALLOWANCE * pairs * causes;
        if (messages > limit) {
            throw violation(String.format(
                    Locale.ROOT,
                    "nodes sent %,d messages, of which %,d were %s, but the operations and timers explain at most %,.0f",
                    messages,
                    kinds.get(0).messages(),
                    kinds.get(0).name(),
                    limit));
        }
    }
}
