package dev.lockstep.scenario.engine;

import dev.lockstep.data.ByteSize;
import dev.lockstep.host.Host;
import dev.lockstep.host.HostAction;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.memory.FieldSize;
import dev.lockstep.memory.MemoryMetrics;
import dev.lockstep.memory.NodeSizes;
import dev.lockstep.memory.SizeText;
import dev.lockstep.node.Node;
import dev.lockstep.scenario.Memory;
import dev.lockstep.scenario.ReplicaSettings;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;

/**
 * Kills the replicas whose state exceeds their memory limit. Each inspection is an event of the run, so that a kill is
 * the same however the run is driven.
 */
final class MemoryLimits implements HostAction {

    private static final long INTERVAL_NANOS = 1_000_000_000;

    /** An inspection is skipped while the references followed so far exceed this budget. */
    private static final long FREE_WORK = 2_000_000;

    private static final long WORK_PER_EVENT = 8;

    private final RunComponents components;
    private final Simulation simulation;
    private final SortedMap<Integer, Memory> limits;
    private final NodeSizes sizes = new NodeSizes();
    private long maxBytes;
    private double maxFraction;
    private long kills;

    /** Ends a run whose limit is bad input, which shows only once the nodes exist. */
    static final class Rejected extends IllegalArgumentException {

        private static final long serialVersionUID = 1L;

        Rejected(String message) {
            super(message);
        }
    }

    MemoryLimits(RunComponents components, Simulation simulation) {
        this.components = components;
        this.simulation = simulation;
        this.limits = ReplicaSettings.memoryLimits(components.scenario());
    }

    /** Schedules the first inspection, if there is a limit. It follows the start of the nodes. */
    void start() {
        if (!limits.isEmpty()) {
            simulation.schedule(0, this);
        }
    }

    @Override
    public void run(Host host) {
        if (sizes.work() <= FREE_WORK + WORK_PER_EVENT * simulation.events()) {
            limits.forEach(this::inspect);
        }
        if (host.nowNanos() + INTERVAL_NANOS < components.runTime().toNanos()) {
            host.schedule(host.nowNanos() + INTERVAL_NANOS, this);
        }
    }

    private void inspect(int replica, Memory memory) {
        Node node = simulation.node(replica);
        if (node == null) {
            return;
        }
        ByteSize limit = Objects.requireNonNull(memory.limit());
        FieldSize state = sizes.of(node, null)
                .orElseThrow(() -> new Rejected(String.format(
                        Locale.ROOT,
                        "memory.limit=%s must be lower: replica %d has more than %,d objects, which cannot be measured",
                        limit,
                        replica,
                        NodeSizes.MAX_REFERENCES)));
        maxBytes = Math.max(maxBytes, state.totalBytes());
        maxFraction = Math.max(maxFraction, (double) state.totalBytes() / limit.bytes());
        if (state.totalBytes() <= limit.bytes()) {
            return;
        }
        String size = SizeText.of((double) state.totalBytes());
        if (simulation.nowNanos() == 0) {
            throw new Rejected("memory.limit=" + limit + " must be at least " + size + ", the size of replica "
                    + replica + " when idle");
        }
        kills++;
        String reason = "out of memory, with " + size + " and a limit of " + limit + "; its largest field is "
                + state.largestField();
        components.injector().exit(replica, reason, memory.restartAfter());
    }

    void report(Map<String, Number> metrics) {
        if (!limits.isEmpty()) {
            metrics.merge(MemoryMetrics.MAX, maxBytes, (first, second) -> Math.max(first.longValue(), maxBytes));
            metrics.put(MemoryMetrics.LIMIT_SHARE, maxFraction);
            metrics.put(MemoryMetrics.KILLS, kills);
        }
    }

    @Override
    public String describe() {
        return "the inspection of the memory limits";
    }
}
