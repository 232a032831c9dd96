package dev.lockstep.laws;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.laws.ObservedRun.Transit;
import dev.lockstep.measure.KindLatency;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.network.Topology;
import dev.lockstep.scenario.FaultImpact;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.MachineUse;
import dev.lockstep.scenario.RunResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** The laws of a run that are not relations between single metrics: capacities, paths, and parts that add up. */
final class RunLaws {

    private final ObservedRun run;
    private final List<String> violations = new ArrayList<>();

    private RunLaws(ObservedRun run) {
        this.run = run;
    }

    static List<String> violations(ObservedRun run) {
        RunLaws laws = new RunLaws(run);
        laws.nicsKeepTheirRate();
        run.events(FaultEvent.Began.class)
                .filter(began -> FaultType.limitsBandwidth(began.content().fault()))
                .forEach(laws::sendersKeepTheRateOf);
        run.byRegionLink()
                .forEach((link, crossed) -> laws.requireFeasible(link + " keeps its rate", crossed, link::wireNanos));
        laws.nothingIsFasterThanItsPath();
        laws.partsAddUp();
        return laws.violations;
    }

    private void require(boolean holds, String law, Object evidence) {
        if (!holds) {
            violations.add(law + ": " + evidence);
        }
    }

    private void nicsKeepTheirRate() {
        if (run.scenario.network().bandwidth() == null) {
            return;
        }
        run.byNic(Transit::from)
                .values()
                .forEach(sent -> requireFeasible("a NIC sends within its rate", sent, run::wireNanos));
        run.byNic(Transit::to)
                .values()
                .forEach(received -> requireFeasible("a NIC receives within its rate", received, run::wireNanos));
    }

    /** Applies to the messages that were both sent and received during a bandwidth fault on all transports. */
    private void sendersKeepTheRateOf(ObservedRun.Event<FaultEvent.Began> began) {
        long endNanos = run.events(FaultEvent.Ended.class)
                .filter(ended -> ended.content().index() == began.content().index())
                .mapToLong(ObservedRun.Event::nanos)
                .findFirst()
                .orElse(run.endNanos);
        for (Fault part : MachineTargets.expand(began.content().fault(), run.cluster)) {
            if (part instanceof LinkFault.Degrade fault && fault.bandwidth() != null && fault.transport() == null) {
                double nanosPerByte = 8e9 / fault.bandwidth().bitsPerSecond();
                for (List<Transit> sent : run.byNic(Transit::from).values()) {
                    List<Transit> limited = sent.stream()
                            .filter(transit -> transit.sentNanos() > began.nanos() && transit.arrivedNanos() < endNanos)
                            .filter(transit ->
                                    includes(fault.from(), transit.from()) && includes(fault.to(), transit.to()))
                            .toList();
                    requireFeasible(
                            "a sender keeps the rate of a fault", limited, transit -> transit.bytes() * nanosPerByte);
                }
            }
        }
    }

    private static boolean includes(List<NodeTarget> side, int node) {
        return side.isEmpty() || side.contains(NodeTarget.node(node));
    }

    /**
     * Requires that one link can carry each message between its sending and its arrival. Preemptive earliest deadline first finds
     * such a schedule if any exists, so the law assumes nothing about the model's queues.
     */
    private void requireFeasible(String law, List<Transit> transits, ToDoubleFunction<Transit> wireNanos) {
        record Job(Transit transit, double remainingNanos) {}
        List<Transit> sorted = transits.stream()
                .sorted(Comparator.comparingLong(Transit::sentNanos))
                .toList();
        PriorityQueue<Job> ready = new PriorityQueue<>(Comparator.comparingLong(job -> job.transit.arrivedNanos()));
        for (int i = 0; i < sorted.size(); i++) {
            ready.add(new Job(sorted.get(i), Math.floor(wireNanos.applyAsDouble(sorted.get(i)))));
            double now = (double) sorted.get(i).sentNanos();
            double next = i + 1 < sorted.size() ? (double) sorted.get(i + 1).sentNanos() : Double.POSITIVE_INFINITY;
            while (!ready.isEmpty() && now < next) {
                Job job = ready.remove();
                now += job.remainingNanos;
                if (now > (double) job.transit.arrivedNanos()) {
                    violations.add(law + ": " + job.transit + " cannot arrive before " + now);
                    return;
                } else if (now > next) {
                    ready.add(new Job(job.transit, now - next));
                }
            }
        }
    }

    private void nothingIsFasterThanItsPath() {
        Map<List<Integer>, Long> paths = new HashMap<>();
        run.transits.stream()
                .filter(transit -> run.machineOf(transit.from()) != run.machineOf(transit.to()))
                .filter(transit -> transit.arrivedNanos() - transit.sentNanos() + 1
                        < (long) run.wireNanos(transit)
                                + paths.computeIfAbsent(
                                        List.of(transit.from(), transit.to()),
                                        link -> pathNanos(transit.from(), transit.to())))
                .findFirst()
                .ifPresent(transit -> violations.add("a message takes as long as its path: " + transit));
        long roundTripNanos = IntStream.range(run.cluster.replicas(), run.cluster.size())
                .boxed()
                .flatMap(client -> IntStream.range(0, run.cluster.replicas())
                        .mapToObj(replica -> pathNanos(client, replica) + pathNanos(replica, client)))
                .min(Comparator.naturalOrder())
                .orElse(0L);
        LatencySummary latency = run.result.wholeRunLatency();
        require(
                latency.count() == 0 || latency.minMillis() * 1.002 >= roundTripNanos / 1e6,
                "an operation takes a round trip",
                latency);
    }

    private long pathNanos(int from, int to) {
        Topology topology = run.scenario.network().topology();
        if (topology instanceof Topology.Regions regions) {
            return minNanos(
                    regions.matrix().oneWay(regions.regionOf(from, run.cluster), regions.regionOf(to, run.cluster)));
        }
        Topology.Mesh mesh = (Topology.Mesh) topology;
        boolean isClientLink = run.cluster.isClient(from) || run.cluster.isClient(to);
        long remote = minNanos(isClientLink && mesh.clientDelay() != null ? mesh.clientDelay() : mesh.delay());
        return isClientLink && mesh.localDelay() != null ? Math.min(remote, minNanos(mesh.localDelay())) : remote;
    }

    private static long minNanos(DurationDistribution delay) {
        if (delay instanceof DurationDistribution.Constant constant) {
            return constant.value().toNanos();
        } else if (delay instanceof DurationDistribution.Uniform uniform) {
            return uniform.min().toNanos();
        } else if (delay instanceof DurationDistribution.ShiftedLogNormal shifted) {
            return shifted.min().toNanos();
        } else if (delay instanceof DurationDistribution.Pareto pareto) {
            return pareto.scale().toNanos();
        } else if (delay instanceof DurationDistribution.Quantiles quantiles) {
            return quantiles.points().get(0).value().toNanos();
        } else if (delay instanceof DurationDistribution.Empirical empirical) {
            return Collections.min(empirical.samples()).toNanos();
        } else if (delay instanceof DurationDistribution.Mixture mixture) {
            return mixture.parts().stream()
                    .mapToLong(part -> minNanos(part.of()))
                    .min()
                    .orElseThrow();
        }
        return 0; // the other distributions have no positive minimum
    }

    private void partsAddUp() {
        RunResult result = run.result;
        OperationCounts total = result.operations();
        requireSum("successes by second", result.succeededPerSecond(), Long::longValue, total.succeeded());
        requireSum(
                "successes by region",
                result.wholeRunLatencyByGroup().values(),
                LatencySummary::count,
                total.succeeded());
        requireSum(
                "successes by kind",
                result.operationsByKind(),
                kind -> kind.latency().count(),
                total.succeeded());
        requireSum("failures by kind", result.operationsByKind(), KindLatency::failed, total.failed());
        requireSum("timeouts by kind", result.operationsByKind(), KindLatency::abandoned, total.abandoned());
        requireSum("errors by reason", result.errors().values(), Long::longValue, total.failed() + total.abandoned());
        if (result.machines() != null) {
            requireSum("replicas by machine", result.machines(), MachineUse::replicas, run.scenario.nodes());
        }
        for (FaultWindow fault : FaultWindow.effective(result.faults())) {
            require(
                    fault.fromSeconds() <= fault.untilSeconds() && fault.untilSeconds() <= result.virtualSeconds(),
                    "a fault is within the run",
                    fault);
        }
        for (FaultImpact impact : result.faultImpacts()) {
            require(
                    impact.recoverySeconds() == null || impact.outageSeconds() <= impact.recoverySeconds() + 1e-9,
                    "a recovery contains its outage",
                    impact);
        }
        result.nodes()
                .forEach(node -> require(node.meanInbox() <= node.longestInbox(), "a mean is below its maximum", node));
    }

    private <T> void requireSum(String name, Collection<T> parts, ToLongFunction<T> size, long total) {
        long sum = parts.stream().mapToLong(size).sum();
        require(sum == total, name + " add up", sum + " of " + total);
    }
}
