package dev.lockstep.scenario.liveness;

import com.google.common.base.Suppliers;
import dev.lockstep.data.Comparators;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultHandler.Slowdown;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.node.RuntimeFeature;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.FaultEnds;
import dev.lockstep.scenario.faults.ProtocolTimeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Computes how long work outlasts the fault that slowed it down. Before {@link RuntimeFeature#SLOWDOWNS_END}, a callback
 * or an fsync keeps the factor with which it began. Overlapping factors multiply, so a replica can stay blocked long after its faults have ended.
 */
final class Slowdowns {

    /** The key for faults whose targets are not known before the run. */
    private static final int ANY_NODE = -1;

    /** The largest slowdown factor that the host models. */
    private static final double MAX_FACTOR = 1e9;

    private static final double MAX_NANOS = 1e18;

    /** The factors are logarithms, so that a long product neither overflows nor loses its small terms. */
    private record Window(Duration at, Duration end, double logCpuFactor, double logDiskFactor) {}

    private final boolean endWithFaults;
    private final Supplier<Cluster> cluster;
    private final Supplier<Environment> environment;

    /**
     * Work shorter than this is ignored. Liveness bounds span several timeouts, so they allow for work that is shorter
     * than one.
     */
    private final Supplier<Duration> negligible;

    /** Creates the computation for a scenario. */
    Slowdowns(Scenario scenario) {
        endWithFaults = RuntimeFeature.SLOWDOWNS_END.isIn(scenario.effectiveRevision());
        cluster = Suppliers.memoize(scenario::cluster);
        environment = Suppliers.memoize(() -> new Environment(scenario));
        negligible = Suppliers.memoize(() -> Collections.max(ProtocolTimeouts.of(scenario.deployment())));
    }

    /** Returns whether a fault, or one that it may inject, slows work down. */
    static boolean slowsWork(Fault fault) {
        return FaultTimes.withInjected(fault).anyMatch(FaultType::isSlowdown);
    }

    /** Returns when all work completes that these faults slow down; zero if there is none. Endless faults are ignored. */
    Duration completedAt(List<Fault> faults, FaultEnds ends) {
        if (endWithFaults) {
            return Duration.ZERO;
        }
        Map<Integer, List<Window>> byNode = windowsByNode(faults, ends);
        Duration latest = Duration.ZERO;
        for (Map.Entry<Integer, List<Window>> ofNode : byNode.entrySet()) {
            List<Window> windows = new ArrayList<>(ofNode.getValue());
            if (ofNode.getKey() != ANY_NODE) {
                windows.addAll(byNode.getOrDefault(ANY_NODE, List.of()));
            }
            latest = Comparators.max(latest, completedAt(windows));
        }
        return latest;
    }

    private Map<Integer, List<Window>> windowsByNode(List<Fault> plan, FaultEnds ends) {
        Map<Integer, List<Window>> byNode = new TreeMap<>();
        for (Fault planned : plan) {
            List<Fault> faults = new ArrayList<>(FaultType.handler(planned).mayInject(planned));
            faults.add(planned);
            for (Fault fault : faults) {
                Duration end = FaultType.isSlowdown(fault) ? ends.of(planned) : null;
                if (end == null) {
                    continue;
                }
                Window window = windowOf(fault, planned.at(), end);
                List<NodeTarget> targets = fault.targets().stream()
                        .flatMap(target -> MachineTargets.nodes(target, cluster.get()))
                        .toList();
                boolean isKnown = !targets.isEmpty() && targets.stream().noneMatch(NodeTarget::isRole);
                (isKnown ? targets.stream().map(NodeTarget::id).toList() : List.of(ANY_NODE))
                        .forEach(node -> byNode.computeIfAbsent(node, first -> new ArrayList<>())
                                .add(window));
            }
        }
        return byNode;
    }

    private static Window windowOf(Fault fault, Duration at, Duration end) {
        Slowdown factors = Objects.requireNonNull(FaultType.handler(fault).slowdown(fault));
        return new Window(
                at,
                end,
                StrictMath.log(Math.max(1, factors.cpuFactor())),
                StrictMath.log(Math.max(1, factors.diskFactor())));
    }

    private static double factor(double logarithm) {
        return Math.min(MAX_FACTOR, StrictMath.exp(logarithm));
    }

    /**
     * Returns when the slowed-down work of one node completes. In the worst case it begins just before one of the
     * windows ends.
     */
    private Duration completedAt(List<Window> windows) {
        windows.sort(Comparator.comparing(Window::at));
        PriorityQueue<Window> open = new PriorityQueue<>(Comparator.comparing(Window::end));
        Duration latest = Duration.ZERO;
        double logCpu = 0;
        double logDisk = 0;
        for (int next = 0; next < windows.size() || !open.isEmpty(); ) {
            Window first = open.peek();
            if (first == null || (next < windows.size() && windows.get(next).at.compareTo(first.end) < 0)) {
                Window window = windows.get(next++);
                open.add(window);
                logCpu += window.logCpuFactor;
                logDisk += window.logDiskFactor;
            } else {
                open.remove();
                double nanos = environment.get().workNanos(factor(logCpu), factor(logDisk));
                if (nanos > negligible.get().toNanos()) {
                    latest =
                            Comparators.max(latest, first.end.plusMillis(Math.round(Math.min(nanos, MAX_NANOS) / 1e6)));
                }
                logCpu -= first.logCpuFactor;
                logDisk -= first.logDiskFactor;
            }
        }
        return latest;
    }
}
