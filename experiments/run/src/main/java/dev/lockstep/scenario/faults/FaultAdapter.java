package dev.lockstep.scenario.faults;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Trigger;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.DiskFate;
import dev.lockstep.random.Mix;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a generated fault that a model excludes by the closest one that it allows, at the same time. Without this, a
 * narrow model would leave most runs empty.
 */
record FaultAdapter(
        AllowedFaults allowed, NodeSets sets, @Nullable Double clockDrift) {

    /** Returns the fault itself if it is allowed, or else its replacement, if there is one. */
    Optional<Fault> adapt(Fault fault, List<NodeTarget> watched) {
        return Stream.concat(Stream.of(fault), Stream.of(fault).flatMap(excluded -> replacements(excluded, watched)))
                .filter(candidate -> allowed.isAllowed(candidate, watched))
                .findFirst();
    }

    private Stream<Fault> replacements(Fault fault, List<NodeTarget> watched) {
        if (fault instanceof Trigger trigger) {
            return narrowed(trigger);
        } else if (fault instanceof NodeFault.Clock clock && clockDrift != null) {
            double max = ClockDrift.maxPartsPerMillion(clockDrift, 1);
            double drift = Math.max(-max, Math.min(max, clock.driftPartsPerMillion()));
            return Stream.<Fault>of(new NodeFault.Clock(clock.node(), clock.at(), clock.lasts(), Duration.ZERO, drift))
                    .filter(any -> drift != 0);
        }
        FaultType type = FaultType.of(fault);
        Duration lasts = fault.window();
        // other faults have a budget in the protocol's own model, which counts on their targets
        boolean isMovable = type.exploration() == FaultType.Exploration.MUTATED && !FaultType.mayLoseSyncedData(fault);
        if (!isMovable || lasts == null || allowed.targets().isEmpty()) {
            return Stream.empty();
        }
        long key = Mix.mix(fault.at().toNanos(), lasts.toNanos());
        NodeTarget other = allowedNode(fault, key, watched);
        List<Fault> substitutes = new ArrayList<>();
        if (type.nodeState() != FaultType.NodeState.UP || type.category() == FaultType.Category.CUTS) {
            NodeTarget own = fault instanceof NodeFault || fault instanceof LinkFault.Isolate
                    ? fault.targets().get(0)
                    : other;
            substitutes.addAll(outages(isClient(own) || allowed.mayTarget(own, watched) ? own : other, fault, lasts));
            substitutes.add(partition(other, fault.at(), lasts));
            Collections.rotate(substitutes, Math.floorMod(key, substitutes.size()));
        }
        return Stream.concat(moved(fault, other, lasts), substitutes.stream());
    }

    /** Makes a trigger watch only allowed nodes, if it watches any, and inject only allowed faults. */
    private Stream<Fault> narrowed(Trigger trigger) {
        BitSet nodes = sets.candidates(trigger.nodes());
        int before = nodes.cardinality();
        nodes.and(allowed.targets());
        int group = trigger.nodes().isEmpty() ? 0 : groupOf(trigger.nodes().get(0), List.of());
        Trigger narrow = nodes.isEmpty() || nodes.cardinality() == before
                ? trigger
                : trigger.onlyOn(
                        nodes.stream().map(id -> sets.ids().inRun(group, id)).toArray());
        List<Fault> inject = trigger.inject().stream()
                .flatMap(fault -> adapt(fault, narrow.nodes()).stream())
                .toList();
        return inject.isEmpty() ? Stream.empty() : Stream.of(narrow.injecting(inject));
    }

    /** Chooses a node in the group of a fault, preferably a replica. Simultaneous faults get different ones. */
    private NodeTarget allowedNode(Fault fault, long key, List<NodeTarget> watched) {
        BitSet replicas = sets.replicas();
        replicas.and(allowed.targets());
        int[] nodes =
                (replicas.isEmpty() ? allowed.targets() : replicas).stream().toArray();
        NodeTarget first = fault.targets().stream().findFirst().orElse(NodeTarget.node(0));
        int node = nodes[Math.floorMod((key >>> Integer.SIZE) + first.id(), nodes.length)];
        return NodeTarget.node(sets.ids().inRun(groupOf(first, watched), node));
    }

    private int groupOf(NodeTarget target, List<NodeTarget> watched) {
        return sets.victims(target, watched).stream()
                .mapToInt(NodeSets.Victim::group)
                .reduce(0, Math::max);
    }

    private Stream<Fault> moved(Fault fault, NodeTarget node, Duration lasts) {
        return switch (fault) {
            case LinkFault.Partition cut ->
                Stream.of(new LinkFault.Partition(
                        fault.at(), lasts, partition(node, fault.at(), lasts).groups(), cut.transport()));
            case LinkFault.RoundPartitions _ ->
                FaultType.handler(fault).restrict(fault, listed -> allowed.mayTarget(listed, List.of())).stream();
            case NodeFault _, LinkFault.Isolate _ ->
                isClient(node) ? Stream.empty() : Stream.of((Fault) RecordCopy.with((Record) fault, "node", node));
            default -> Stream.of((Fault) RecordCopy.with((Record) fault, "from", List.of(node)));
        };
    }

    /** Not every protocol survives the faults of a client's process, so only its links are cut. */
    private List<Fault> outages(NodeTarget node, Fault instead, Duration lasts) {
        Duration at = instead.at();
        return isClient(node)
                ? List.of()
                : List.of(
                        new NodeFault.Kill(node, at, lasts),
                        new NodeFault.Crash(node, at, lasts, DiskFate.KEEP),
                        new NodeFault.Pause(node, at, lasts),
                        new NodeFault.Stop(node, at, lasts, lasts),
                        new LinkFault.Isolate(node, at, lasts));
    }

    private LinkFault.Partition partition(NodeTarget node, Duration at, Duration lasts) {
        GroupIds ids = sets.ids();
        List<NodeTarget> others = IntStream.range(0, ids.one().size())
                .mapToObj(id -> NodeTarget.node(ids.inRun(ids.groupOf(node.id()), id)))
                .filter(other -> !other.equals(node))
                .toList();
        return new LinkFault.Partition(
                at, lasts, others.isEmpty() ? List.of(List.of(node)) : List.of(List.of(node), others));
    }

    private boolean isClient(NodeTarget node) {
        return !node.isRole() && sets.ids().all().isClient(node.id());
    }
}
