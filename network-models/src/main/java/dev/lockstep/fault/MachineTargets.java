package dev.lockstep.fault;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Targets that stand for all replicas of a machine. Like roles, they are names: {@code machine 3}, or
 * {@code machine of leader}, which resolves to the former when its fault begins. Plans, events and results keep these names,
 * so that one fault remains one step however many replicas it affects.
 *
 * <p>A group has at most one replica on a machine. An analysis of one group may therefore treat a machine as it treats a
 * role: as one unknown replica.
 */
@Internal
public final class MachineTargets {

    private static final String MACHINE = "machine ";
    private static final String MACHINE_OF = "machine of ";
    private static final int MAX_DIGITS = 9;

    private MachineTargets() {}

    /** Returns the target for a machine id. */
    public static NodeTarget machine(int id) {
        if (id < 0) {
            throw new IllegalArgumentException("machine=" + id + " must be a machine id from 0");
        }
        return NodeTarget.role(MACHINE + id);
    }

    /** Returns the target for the machine of a node or role. A machine is returned unchanged. */
    public static NodeTarget machineOf(NodeTarget node) {
        return isMachine(node) ? node : NodeTarget.role(MACHINE_OF + node);
    }

    /** Returns the targets of all machines. */
    public static List<NodeTarget> all(Cluster cluster) {
        return IntStream.range(0, cluster.machines())
                .mapToObj(MachineTargets::machine)
                .toList();
    }

    /** Returns whether some machine runs several replicas. Otherwise replica i is alone on machine i. */
    public static boolean areShared(Cluster cluster) {
        return cluster.machines() < cluster.replicas();
    }

    public static boolean isMachine(NodeTarget target) {
        String name = target.role();
        return name != null && (name.startsWith(MACHINE_OF) || id(target) >= 0);
    }

    /** Returns whether a fault acts on a machine. A trigger acts only through the faults that it injects. */
    public static boolean occurIn(Fault fault) {
        return !(fault instanceof Trigger) && fault.targets().stream().anyMatch(MachineTargets::isMachine);
    }

    /** Returns whether a target is neither a node id nor a machine id. */
    public static boolean isUnresolved(NodeTarget target) {
        return target.isRole() && id(target) < 0;
    }

    /** Returns the id in a target such as {@code machine 3}, or -1 for any other target. */
    public static int id(NodeTarget target) {
        String name = target.role();
        if (name == null || !name.startsWith(MACHINE)) {
            return -1;
        }
        String digits = name.substring(MACHINE.length());
        boolean isNumber = !digits.isEmpty()
                && digits.length() <= MAX_DIGITS
                && digits.chars().allMatch(digit -> digit >= '0' && digit <= '9');
        return isNumber ? Integer.parseInt(digits) : -1;
    }

    /** Returns {@code x} for the target {@code machine of x}, and any other target unchanged. */
    public static NodeTarget selector(NodeTarget target) {
        String name = target.role();
        return name != null && name.startsWith(MACHINE_OF)
                ? NodeTarget.of(name.substring(MACHINE_OF.length()))
                : target;
    }

    /** Returns the replicas of a machine id, or any other target by itself. */
    public static Stream<NodeTarget> nodes(NodeTarget target, Cluster cluster) {
        int machine = id(target);
        return machine < 0
                ? Stream.of(target)
                : cluster.replicasOn(machine).stream().map(NodeTarget::node);
    }

    /**
     * Returns the faults on node ids that have the same effect as a resolved fault: one for each replica if it acts on a
     * node, and otherwise one in all. The list is empty if a machine that the fault needs has no replica.
     */
    public static List<Fault> expand(Fault fault, Cluster cluster) {
        if (!occurIn(fault)) {
            return List.of(fault);
        }
        if (fault instanceof LinkFault.Isolate isolate) {
            return isolation(isolate, cluster);
        }
        // in a partition, a node that is listed by itself does not also belong to the side of its machine
        Set<NodeTarget> listed =
                new LinkedHashSet<>(fault instanceof LinkFault.Partition ? fault.targets() : List.of());
        Stream<Fault> withLists = TargetLists.map(
                fault,
                list -> list.stream()
                        .flatMap(target ->
                                nodes(target, cluster).filter(node -> node.equals(target) || !listed.contains(node)))
                        .toList())
                .stream();
        if (fault instanceof NodeFault onNode) {
            return withLists
                    .flatMap(each -> nodes(onNode.node(), cluster)
                            .map(node -> each.aimed(target -> target.isRole() ? node : target)))
                    .toList();
        }
        return withLists.toList();
    }

    private static List<Fault> isolation(LinkFault.Isolate isolate, Cluster cluster) {
        List<NodeTarget> inside = nodes(isolate.node(), cluster).toList();
        if (inside.size() < 2 || inside.size() == cluster.replicas()) {
            return inside.stream()
                    .<Fault>map(node -> isolate.aimed(machine -> node))
                    .toList();
        }
        LinkFault.Partition sides = Partitions.isolating(inside, cluster.replicas(), isolate.at());
        return List.of(new LinkFault.Partition(isolate.at(), isolate.lasts(), sides.groups(), isolate.transport()));
    }
}
