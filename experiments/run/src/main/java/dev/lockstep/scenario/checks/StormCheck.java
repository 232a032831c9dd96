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
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a built-in protocol sends a bounded number of messages for each operation and timer. A storm, such as a retry
 * for every response, may delay no operation enough to miss a deadline. It runs with {@code checks.synchronousHop}.
 *
 * <p>The limit is {@value #ALLOWANCE} times the protocol's {@linkplain BoundedTraffic.Usual usual traffic}. Its timeout counts as at
 * least one hop, or a tiny one would let every healthy operation excuse thousands of messages.
 */
final class StormCheck implements Invariant {

    private static final String NAME = "no-storm";

    /** Generated runs of the built-in protocols send less than a third of this multiple. */
    private static final int ALLOWANCE = 10;

    private static final long NEVER = Long.MAX_VALUE;

    private final BoundedTraffic protocol;
    private final int groups;
    private final int replicas;
    private final BoundedTraffic.Usual usual;
    private final double timeoutNanos;
    private final int[] waiting;

    private @Nullable Simulation simulation;
    private boolean hasByzantineNode;
    private long allWaiting;
    private long lastNanos;

    /** Since when operations have waited without any success. */
    private long unservedSinceNanos = NEVER;

    private double explained;
    private long operations;

    StormCheck(Scenario scenario, BoundedTraffic protocol, Duration hop) {
        Deployment<?> group = Deployment.ofOneGroup(scenario);
        this.protocol = protocol;
        this.groups = scenario.groups();
        this.replicas = group.cluster().replicas();
        this.usual = protocol.usualTraffic(group.options(), group.cluster());
        this.timeoutNanos = (double) Math.max(hop.toNanos(), usual.timeout().toNanos());
        this.waiting = new int[scenario.cluster().size()];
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
            explained += usual.perOperation();
            operations++;
            addWaiting(node, 1);
            unservedSinceNanos = Math.min(unservedSinceNanos, timeNanos);
        } else if (event instanceof ClientEvent) {
            addWaiting(node, -1);
            if (event instanceof ClientEvent.Succeeded) {
                endOutage(timeNanos);
            }
        } else {
            boolean isCrash = event instanceof NodeLifecycle.Crashed;
            explained += usual.perOperation() / (event instanceof NodeLifecycle.Started ? replicas : 1);
            explained += isCrash ? usual.perOutage() : 0;
            hasByzantineNode |= event instanceof NodeLifecycle.Compromised;
            addWaiting(node, isCrash ? -waiting[node] : 0);
        }
    }

    private void addWaiting(int node, int change) {
        if (change != 0) {
            waiting[node] += change;
            allWaiting += change;
        }
    }

    private void endOutage(long timeNanos) {
        double timeouts = Math.floor(Math.max(0, timeNanos - unservedSinceNanos) / timeoutNanos);
        explained += groups * usual.perOutage() * timeouts;
        unservedSinceNanos = allWaiting > 0 ? timeNanos : NEVER;
    }

    private void countPeriodsUntil(long timeNanos) {
        if (timeNanos > lastNanos) {
            double perNano = groups * usual.perSecond() / 1e9 + allWaiting * usual.perOperation() / timeoutNanos;
            explained += perNano * (timeNanos - lastNanos);
            lastNanos = timeNanos;
        }
    }

    @Override
    public void finish(long endNanos) {
        if (simulation == null || hasByzantineNode) {
            return;
        }
        countPeriodsUntil(endNanos);
        endOutage(endNanos);
        List<Traffic.Kind> kinds = simulation.traffic().kinds().stream()
                .filter(kind -> !protocol.bulkMessages().contains(kind.name()))
                .toList();
        long messages = kinds.stream().mapToLong(Traffic.Kind::messages).sum();
        double limit = ALLOWANCE * explained;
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
