package dev.lockstep.laws;

import dev.lockstep.data.BitRate;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.network.Bandwidth;
import dev.lockstep.network.Topology;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.trace.Dispatch;
import dev.lockstep.trace.DispatchListener;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A finished run with its raw events and transmissions, from which the laws derive what the result must say. */
final class ObservedRun {

    record Event<E>(long nanos, int node, E content) {}

    record Transit(long sentNanos, long arrivedNanos, int from, int to, int bytes) {}

    final Scenario scenario;
    final Cluster cluster;
    final Simulation simulation;
    final RunResult result;
    final long endNanos;
    final List<Event<ProtocolEvent>> events = new ArrayList<>();

    /** The messages between different nodes that were due within the run, without the network's duplicates. */
    final List<Transit> transits = new ArrayList<>();

    long syncRequests;

    ObservedRun(Scenario scenario, long seed) {
        this.scenario = scenario;
        this.cluster = scenario.cluster();
        Run run = Runner.prepare(
                scenario, seed, List.of((nanos, node, event) -> events.add(new Event<>(nanos, node, event))));
        run.listen((point, type, subject, node, peer, nanos) -> syncRequests += point == TriggerPoint.SYNC ? 1 : 0);
        this.simulation = run.simulation();
        simulation.listen(new Wire());
        this.result = run.execute(ProgressListener.NONE);
        this.endNanos = Math.round(result.virtualSeconds() * 1e9);
        transits.removeIf(transit -> transit.arrivedNanos > endNanos);
    }

    <E> Stream<Event<E>> events(Class<E> type) {
        return events.stream()
                .filter(event -> type.isInstance(event.content))
                .map(event -> new Event<>(event.nanos, event.node, type.cast(event.content)));
    }

    /** Returns the machine of a node. Each client has its own. */
    int machineOf(int node) {
        return cluster.isReplica(node) ? cluster.machineOf(node) : cluster.machines() + node;
    }

    /** Returns the messages that passed through the NIC of each machine, at the given end of their path. */
    Map<Integer, List<Transit>> byNic(ToIntFunction<Transit> end) {
        return transits.stream()
                .filter(transit -> machineOf(transit.from) != machineOf(transit.to))
                .collect(Collectors.groupingBy(transit -> machineOf(end.applyAsInt(transit))));
    }

    /** Returns the time for which a message occupies a NIC, at least. */
    double wireNanos(Transit transit) {
        Bandwidth nic = scenario.network().bandwidth();
        return nic == null ? 0 : transit.bytes * 8e9 / nic.rate().bitsPerSecond();
    }

    /** One direction of a link between regions. */
    record Direction(String from, String to, BitRate rate) {
        double wireNanos(Transit transit) {
            return transit.bytes * 8e9 / rate.bitsPerSecond();
        }
    }

    /** Returns the messages that crossed each limited link between regions. */
    Map<Direction, List<Transit>> byRegionLink() {
        Map<Direction, List<Transit>> crossings = new LinkedHashMap<>();
        if (scenario.network().topology() instanceof Topology.Regions regions) {
            for (Transit transit : transits) {
                String from = regions.regionOf(transit.from, cluster);
                String to = regions.regionOf(transit.to, cluster);
                regions.limitedLinks().stream()
                        .filter(link -> !from.equals(to)
                                && (link.between() == null || link.between().containsAll(List.of(from, to))))
                        .min(Comparator.comparing(link -> link.between() == null))
                        .ifPresent(link -> crossings
                                .computeIfAbsent(new Direction(from, to, link.rate()), first -> new ArrayList<>())
                                .add(transit));
            }
        }
        return crossings;
    }

    private final class Wire implements DispatchListener {

        private record Send(long nanos, int from, int to, Message message) {}

        /** The copies of a message are reported one after the other. */
        private @Nullable Send last;

        @Override
        public void dispatched(Dispatch dispatch) {}

        @Override
        public void sent(long sentNanos, long arrivesNanos, int from, int to, Message message, long cause) {
            Send send = new Send(sentNanos, from, to, message);
            if (from >= 0 && from != to && !send.equals(last)) {
                last = send;
                transits.add(new Transit(sentNanos, arrivesNanos, from, to, message.sizeBytes()));
            }
        }
    }
}
