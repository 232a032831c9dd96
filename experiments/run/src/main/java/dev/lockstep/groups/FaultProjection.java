package dev.lockstep.groups;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.FaultPartEnded;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.TargetLists;
import dev.lockstep.node.LookupOnly;
import dev.lockstep.node.ProtocolEvent;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import java.util.stream.Collectors;

/**
 * Presents a fault on machines to each group as a fault on its own nodes, under their global ids. The checks and measures of
 * a group therefore need not know about machines. The cost is linear in the number of nodes.
 */
@LookupOnly("lists and groups are found by key")
final class FaultProjection {

    private final GroupIds ids;

    /** The groups for which each active fault has already ended, by fault index. */
    private final Map<Integer, BitSet> endedEarly = new TreeMap<>();

    FaultProjection(GroupIds ids) {
        this.ids = ids;
    }

    /** Passes an event of no node to every group, or a fault on machines to the groups that it affects. */
    void broadcast(ProtocolEvent event, ObjIntConsumer<ProtocolEvent> toGroup) {
        if (event instanceof FaultEvent.Began began && MachineTargets.occurIn(began.fault())) {
            project(began.fault(), (part, group) -> toGroup.accept(new FaultEvent.Began(began.index(), part), group));
        } else if (event instanceof FaultEvent.Ended ended && MachineTargets.occurIn(ended.fault())) {
            BitSet done = Objects.requireNonNullElseGet(endedEarly.remove(ended.index()), BitSet::new);
            project(ended.fault(), (part, group) -> {
                if (!done.get(group)) {
                    toGroup.accept(new FaultEvent.Ended(ended.index(), part), group);
                }
            });
        } else if (event instanceof FaultPartEnded ended) {
            int group = ids.groupOf(ended.part().node().id());
            endedEarly.computeIfAbsent(ended.index(), index -> new BitSet()).set(group);
            toGroup.accept(new FaultEvent.Ended(ended.index(), ended.part()), group);
        } else {
            for (int group = 0; group < ids.groups(); group++) {
                toGroup.accept(event, group);
            }
        }
    }

    private void project(Fault fault, ObjIntConsumer<Fault> toGroup) {
        for (Fault part : MachineTargets.expand(fault, ids.all())) {
            if (part instanceof NodeFault onNode) {
                toGroup.accept(part, ids.groupOf(onNode.node().id()));
            } else {
                projectLists(part, toGroup);
            }
        }
    }

    private void projectLists(Fault fault, ObjIntConsumer<Fault> toGroup) {
        Map<List<NodeTarget>, Map<Integer, List<NodeTarget>>> byGroup = new IdentityHashMap<>();
        for (int i = 0; i < ids.groups(); i++) {
            int group = i;
            TargetLists.map(
                            fault,
                            list -> byGroup.computeIfAbsent(list, all -> split(all))
                                    .getOrDefault(group, List.of()))
                    .ifPresent(part -> toGroup.accept(part, group));
        }
    }

    private Map<Integer, List<NodeTarget>> split(List<NodeTarget> nodes) {
        return nodes.stream().collect(Collectors.groupingBy(node -> ids.groupOf(node.id())));
    }
}
