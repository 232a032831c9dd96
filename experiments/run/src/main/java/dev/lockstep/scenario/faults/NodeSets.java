package dev.lockstep.scenario.faults;

import dev.lockstep.data.IdRange;
import dev.lockstep.data.Suggestions;
import dev.lockstep.fault.GroupRole;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Trigger;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.NodeKinds;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Resolves the names in a fault model, and the targets of faults, to sets of ids within a group. */
final class NodeSets {

    static final String REPLICAS = "replicas";
    private static final String CLIENTS = "clients";
    private static final int ANY_GROUP = -1;

    private final GroupIds ids;
    private final Cluster one;

    /** One node of a group, which is only known to be among the candidates until the fault begins. */
    record Victim(int group, BitSet candidates) {

        boolean mayShareGroup(Victim other) {
            return group == other.group || group == ANY_GROUP || other.group == ANY_GROUP;
        }

        boolean isKnown() {
            return group != ANY_GROUP && candidates.cardinality() == 1;
        }

        boolean isWithin(BitSet nodes) {
            return candidates.stream().allMatch(nodes::get);
        }
    }

    NodeSets(ClusterSetup scenario) {
        this.ids = GroupIds.of(scenario.groups(), scenario.cluster());
        this.one = ids.one();
    }

    GroupIds ids() {
        return ids;
    }

    BitSet all() {
        return range(0, one.size());
    }

    BitSet replicas() {
        return range(0, one.replicas());
    }

    /** Returns the nodes that any of the names denotes, and rejects an unknown name as a value of the field. */
    BitSet named(String field, List<String> names) {
        BitSet nodes = new BitSet();
        names.forEach(name -> nodes.or(named(field, name)));
        return nodes;
    }

    BitSet named(String field, String name) {
        BitSet nodes = new BitSet();
        one.kinds().select(name, 1).forEach(nodes::set);
        if (!nodes.isEmpty()) {
            return nodes;
        } else if (name.equals(REPLICAS)) {
            return replicas();
        } else if (name.equals(CLIENTS)) {
            return range(one.replicas(), one.size());
        } else if (name.matches("\\d{1,9}") && Integer.parseInt(name) < one.size()) {
            return single(Integer.parseInt(name));
        } else if (IdRange.matches(name)) {
            IdRange listed = IdRange.parse("faultModel." + field, name, one.size());
            return range(listed.first(), listed.last() + 1);
        }
        List<String> known = new ArrayList<>(one.kinds().names());
        known.addAll(List.of(REPLICAS, CLIENTS));
        known.addAll(one.kinds().nodeNames());
        throw new IllegalArgumentException("faultModel." + field + "=" + name + " must be a node id from 0 to "
                + (one.size() - 1) + " or one of: " + String.join(", ", known) + Suggestions.didYouMean(name, known));
    }

    /**
     * Returns the nodes that a target may hit.
     *
     * @param watched the nodes of the trigger that injects the fault, if any
     */
    List<Victim> victims(NodeTarget target, List<NodeTarget> watched) {
        if (!target.isRole()) {
            return List.of(new Victim(ids.groupOf(target.id()), single(ids.within(target.id()))));
        } else if (MachineTargets.id(target) >= 0) {
            return MachineTargets.nodes(target, ids.all())
                    .flatMap(node -> victims(node, watched).stream())
                    .toList();
        } else if (MachineTargets.isMachine(target)) {
            // a machine has at most one replica of each group
            return List.of(anyReplica());
        } else if (target.equals(Trigger.SELF) || target.equals(Trigger.PEER)) {
            return List.of(new Victim(ANY_GROUP, target.equals(Trigger.SELF) ? candidates(watched) : all()));
        }
        GroupRole role = GroupRole.of(target);
        return List.of(new Victim(role.group(), holders(role.role())));
    }

    Victim anyReplica() {
        return new Victim(ANY_GROUP, replicas());
    }

    /** Returns the nodes that a trigger may fire on. */
    BitSet candidates(List<NodeTarget> watched) {
        BitSet nodes = watched.isEmpty() ? all() : new BitSet();
        watched.forEach(node -> victims(node, List.of()).forEach(victim -> nodes.or(victim.candidates)));
        return nodes;
    }

    /** A role that names no kind or node, such as {@code leader}, belongs to the service. */
    private BitSet holders(String role) {
        NodeKinds kinds = one.kinds();
        for (String word : role.split(" ", -1)) {
            if (!kinds.select(word, 1).isEmpty()) {
                return named("nodes", word);
            }
        }
        return role.equals("any") ? replicas() : range(0, one.servers());
    }

    private static BitSet single(int node) {
        return range(node, node + 1);
    }

    private static BitSet range(int from, int to) {
        BitSet nodes = new BitSet();
        nodes.set(from, to);
        return nodes;
    }
}
