package dev.lockstep.scenario.syntax;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.data.HeapLimit;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeSet;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.TargetLists;
import dev.lockstep.fault.Trigger;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.random.Mix;
import dev.lockstep.scenario.faults.ClusterSetup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * Replaces each {@link NodeSet} of a plan by its nodes, once the seed is known. Hosts, checks and capsules see only the
 * result. The choice is keyed by a fault's kind and time, so other faults do not affect it.
 */
@Internal
public final class SetExpansion {

    private static final NodeTarget PLACEHOLDER = NodeTarget.node(0);
    private static final int MIN_BYTES_PER_TARGET = 32;

    private final Cluster cluster;
    private final FaultTargets targets;
    private final long seed;
    private final Map<NodeSet, List<NodeTarget>> restartOrders = new LinkedHashMap<>();
    private long faultCount;
    private long targetCount;

    private SetExpansion(ClusterSetup scenario, long seed) {
        this.cluster = scenario.cluster();
        this.targets = new FaultTargets(scenario, false);
        this.seed = seed;
    }

    /** Returns a plan with the nodes that this seed selects. */
    public static FaultPlan expand(ClusterSetup scenario, FaultPlan plan, long seed) {
        return setsIn(plan).isEmpty() ? plan : new FaultPlan(flat(byFault(scenario, plan, seed)));
    }

    /**
     * Returns the faults that replace each fault of a plan. Their number does not depend on the seed.
     *
     * @throws IllegalArgumentException if a set does not fit the cluster
     */
    public static List<List<Fault>> byFault(ClusterSetup scenario, FaultPlan plan, long seed) {
        return setsIn(plan).isEmpty()
                ? plan.faults().stream().map(List::of).toList()
                : new SetExpansion(scenario, seed).expandAll("faults", plan.faults(), Duration.ZERO);
    }

    /**
     * Returns the node ids or machine ids that the {@code nodes} of a scenario's field select for a whole run. A share of 0%
     * selects none, which gives a sweep its baseline.
     *
     * @throws IllegalArgumentException if the target is a role or does not fit the cluster
     */
    public static List<NodeTarget> select(ClusterSetup scenario, String field, NodeTarget nodes, long seed) {
        FaultTargets targets = new FaultTargets(scenario, false);
        try {
            NodeSet set = targets.setOf(nodes);
            if (set != null
                    && set.form() == NodeSet.Form.SHARE
                    && set.share(FaultSyntax.NODES).signum() == 0) {
                return List.of();
            }
            List<NodeTarget> written = targets.readDistinct(FaultSyntax.NODES, itemsOf(nodes), false);
            long key = new KeyedDraw(seed, "faults.sets", field, 0).bits("order");
            List<NodeTarget> selected = flat(new SetSelection(targets, scenario.cluster(), key, false)
                    .select(List.of(written))
                    .get(0));
            if (selected.stream().anyMatch(MachineTargets::isUnresolved)) {
                throw new IllegalArgumentException(
                        "nodes=" + nodes + " must not be a role; use a share, count, range, region or kind of node");
            }
            if (selected.stream().map(NodeTarget::isRole).distinct().count() > 1) {
                throw new IllegalArgumentException(
                        "nodes=" + nodes + " must select either machines or nodes, not both");
            }
            return selected.stream().distinct().toList();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(field + "." + e.getMessage(), e);
        }
    }

    /** Reads a target that may be the text of a list. */
    private static JsonNode itemsOf(NodeTarget nodes) {
        String text = nodes.toString();
        return text.startsWith("[") ? LockstepMapper.yaml().readTree(text) : StringNode.valueOf(text);
    }

    /** Like {@link FaultPlan#validate}, for a plan that may have sets. */
    public static void validate(ClusterSetup scenario, FaultPlan plan, List<String> roles, Behaviours behaviours) {
        Set<String> names = new LinkedHashSet<>(roles);
        if (names.addAll(setsIn(plan))) {
            // first with the faults at the positions that the user knows
            plan.validate(scenario.cluster(), names, behaviours);
        }
        expand(scenario, plan, 0).validate(scenario.cluster(), roles, behaviours);
    }

    private static List<String> setsIn(FaultPlan plan) {
        return plan.faults().stream()
                .flatMap(fault -> fault.targets().stream())
                .filter(target -> NodeSet.of(target) != null)
                .map(NodeTarget::toString)
                .toList();
    }

    /** Faults that differ only in their node were written as one list, so they share a selection. */
    private List<List<Fault>> expandAll(String field, List<Fault> faults, Duration origin) {
        Map<Object, List<Integer>> entries = new LinkedHashMap<>();
        for (int i = 0; i < faults.size(); i++) {
            Object entry = faults.get(i) instanceof NodeFault ? onNode(faults.get(i), PLACEHOLDER) : i;
            entries.computeIfAbsent(entry, first -> new ArrayList<>()).add(i);
        }
        List<List<Fault>> expanded = new ArrayList<>(Collections.nCopies(faults.size(), List.of()));
        for (List<Integer> indexes : entries.values()) {
            try {
                Iterator<List<Fault>> parts = expandEntry(
                                indexes.stream()
                                        .map(index -> faults.get(index).aimed(this::resolveStep))
                                        .toList(),
                                origin)
                        .iterator();
                indexes.forEach(index -> expanded.set(index, counted(parts.next())));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        field + "[" + indexes.get(0) + "]: " + e.getMessage() + ", in "
                                + faults.get(indexes.get(0)).text(),
                        e);
            }
        }
        return expanded;
    }

    private List<List<Fault>> expandEntry(List<Fault> entry, Duration origin) {
        if (entry.stream()
                .flatMap(fault -> fault.targets().stream())
                .allMatch(target -> targets.setOf(target) == null)) {
            return entry.stream().map(List::of).toList();
        }
        Fault fault = entry.get(0);
        Duration at = origin.plus(fault.at());
        SetSelection selection = new SetSelection(
                targets,
                cluster,
                Mix.mix(key(FaultType.of(fault)), at.toNanos()),
                fault instanceof LinkFault.Partition);
        switch (fault) {
            case NodeFault _ -> {
                return onEachNode(entry, selection);
            }
            case Trigger trigger -> {
                List<NodeTarget> watched =
                        flat(selection.select(List.of(trigger.nodes())).get(0));
                Trigger injecting = trigger.injecting(flat(expandAll(FaultSyntax.INJECT, trigger.inject(), at)));
                return List.of(List.of(RecordCopy.with(injecting, FaultSyntax.NODES, watched)));
            }
            case LinkFault.Isolate isolate -> {
                List<NodeTarget> nodes =
                        flat(selection.select(List.of(isolate.targets())).get(0));
                return List.of(List.of(
                        nodes.size() == 1
                                ? onNode(isolate, nodes.get(0))
                                : FaultExpansion.isolateTogether(isolate, nodes, cluster, false)));
            }
            default -> {}
        }
        return List.of(List.of(withLists(fault, selection.select(TargetLists.of(fault)))));
    }

    private static List<List<Fault>> onEachNode(List<Fault> entry, SetSelection selection) {
        List<List<NodeTarget>> lists = new ArrayList<>(TargetLists.of(entry.get(0)));
        lists.add(0, entry.stream().map(fault -> ((NodeFault) fault).node()).toList());
        List<List<List<NodeTarget>>> selected = selection.select(lists);
        Fault template = withLists(entry.get(0), selected.subList(1, selected.size()));
        return selected.get(0).stream()
                .map(nodes -> nodes.stream().map(node -> onNode(template, node)).toList())
                .toList();
    }

    private static Fault withLists(Fault fault, List<List<List<NodeTarget>>> selected) {
        if (fault instanceof LinkFault.Partition partition) {
            return RecordCopy.with(
                    partition,
                    FaultSyntax.GROUPS,
                    selected.stream().map(SetExpansion::flat).toList());
        }
        Iterator<List<List<NodeTarget>>> lists = selected.iterator();
        return TargetLists.map(fault, written -> flat(lists.next())).orElseThrow();
    }

    private NodeTarget resolveStep(NodeTarget target) {
        NodeSet set = targets.setOf(target);
        if (set == null || set.form() != NodeSet.Form.STEP) {
            return target;
        }
        List<NodeTarget> order = restartOrders.computeIfAbsent(
                NodeSet.ofShare(1).within(set.pool(), set.group()),
                whole -> SetSelection.shuffled(targets.pool(whole), key(FaultType.ROLLING_RESTART)));
        if (set.number() > order.size()) {
            throw new IllegalArgumentException("count=" + set.number() + " must be at most " + order.size());
        }
        return order.get(set.number() - 1);
    }

    private long key(FaultType type) {
        return new KeyedDraw(seed, "faults.sets", type.key(), 0).bits("order");
    }

    private List<Fault> counted(List<Fault> faults) {
        faultCount += faults.size();
        targetCount += faults.isEmpty() ? 0 : faults.get(0).targets().size();
        if (faultCount > FaultExpansion.MAX_FAULTS) {
            throw new IllegalArgumentException(
                    "nodes must not yield more than " + FaultExpansion.MAX_FAULTS + " faults");
        }
        HeapLimit.require(
                "a plan with " + faultCount + " faults",
                faultCount * FaultExpansion.MIN_BYTES_PER_FAULT + targetCount * MIN_BYTES_PER_TARGET);
        return faults;
    }

    private static Fault onNode(Fault fault, NodeTarget node) {
        return (Fault) RecordCopy.with((Record) fault, FaultSyntax.NODE, node);
    }

    private static <T> List<T> flat(List<List<T>> lists) {
        return lists.stream().flatMap(List::stream).toList();
    }
}
