package dev.lockstep.measure.cluster;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.FaultHandler.Slowdown;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.network.LinkSet;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/**
 * Counts the replicas with which a leader can exchange messages. Unlike {@link QuorumConnectivity}, one instance serves
 * all groups, so a fault costs nothing in the groups that it does not name.
 */
final class LeaderReach {

    private final GroupIds ids;
    private final BitSet crashed = new BitSet();

    /** The number of active faults that keep each replica from responding. */
    private final int[] suspensions;

    /** The effects of the active faults, by fault index. */
    private final SortedMap<Integer, List<Integer>> suspended = new TreeMap<>();

    private final SortedMap<Integer, List<LinkSet>> cuts = new TreeMap<>();

    /** The active slowdowns, by replica and fault index. */
    private final SortedMap<Integer, SortedMap<Integer, Slowdown>> slowdowns = new TreeMap<>();

    private final BitSet tooSlow = new BitSet();
    private final BiPredicate<Integer, Slowdown> isStandstill;

    LeaderReach(GroupIds ids, BiPredicate<Integer, Slowdown> isStandstill) {
        this.isStandstill = isStandstill;
        this.ids = ids;
        this.suspensions = new int[ids.all().replicas()];
    }

    void setCrashed(int replica, boolean isCrashed) {
        crashed.set(replica, isCrashed);
    }

    /** Applies the start or end of a fault, and returns whether it affects connectivity. */
    boolean apply(FaultEvent event) {
        Slowdown slowdown = FaultType.handler(event.fault()).slowdown(event.fault());
        if (slowdown != null && (event instanceof FaultEvent.Began || event instanceof FaultEvent.Ended)) {
            return slow(event, slowdown);
        }
        if (event instanceof FaultEvent.Ended) {
            List<Integer> replicas = suspended.remove(event.index());
            if (replicas != null) {
                replicas.forEach(replica -> suspensions[replica]--);
            }
            return cuts.remove(event.index()) != null || replicas != null;
        }
        Fault fault = event.fault();
        if (!(event instanceof FaultEvent.Began) || fault.targets().stream().anyMatch(MachineTargets::isUnresolved)) {
            return false;
        }
        return switch (FaultType.of(fault).nodeState()) {
            case UP -> !FaultType.sparesStreams(fault) && cut(event.index(), fault);
            case FAILING, UNRESPONSIVE -> suspend(event.index(), fault);
            case DOWN -> true;
        };
    }

    private boolean slow(FaultEvent event, Slowdown slowdown) {
        boolean hasChanged = false;
        for (int replica : replicasOf(event.fault().targets()).toArray()) {
            SortedMap<Integer, Slowdown> active = slowdowns.computeIfAbsent(replica, first -> new TreeMap<>());
            if (event instanceof FaultEvent.Began) {
                active.put(event.index(), slowdown);
            } else {
                active.remove(event.index());
            }
            boolean isTooSlow = active.values().stream()
                    .reduce((a, b) -> new Slowdown(a.cpuFactor() * b.cpuFactor(), a.diskFactor() * b.diskFactor()))
                    .filter(product -> isStandstill.test(replica, product))
                    .isPresent();
            hasChanged |= isTooSlow != tooSlow.get(replica);
            tooSlow.set(replica, isTooSlow);
        }
        return hasChanged;
    }

    private boolean suspend(int index, Fault fault) {
        List<Integer> replicas = replicasOf(FaultType.subjects(fault)).boxed().toList();
        replicas.forEach(replica -> suspensions[replica]++);
        suspended.put(index, replicas);
        return true;
    }

    private boolean cut(int index, Fault fault) {
        List<LinkSet> links = MachineTargets.expand(fault, ids.all()).stream()
                .map(part -> FaultType.handler(part).cut(part, ids.all()))
                .filter(Objects::nonNull)
                .toList();
        if (!links.isEmpty()) {
            cuts.put(index, links);
        }
        return !links.isEmpty();
    }

    /** Returns the replicas among resolved targets, including those of machines. */
    IntStream replicasOf(List<NodeTarget> targets) {
        return targets.stream()
                .flatMap(target -> MachineTargets.nodes(target, ids.all()))
                .filter(target -> !target.isRole())
                .mapToInt(NodeTarget::id)
                .filter(ids.all()::isReplica);
    }

    /** Returns whether a leader responds, and has links in both directions to a quorum of its group. */
    boolean reachesQuorum(int leader, Quorum quorum) {
        if (!responds(leader)) {
            return false;
        }
        int first = ids.inRun(ids.groupOf(leader), 0);
        BitSet reached = new BitSet();
        for (int peer = first; peer < first + ids.one().replicas(); peer++) {
            reached.set(peer - first, peer == leader || (responds(peer) && areLinked(leader, peer)));
        }
        return quorum.isLedBy(leader - first, reached) && (reached.cardinality() > 1 || !isIsolated(leader));
    }

    /** A leader that is a quorum by itself still needs a link to another node of its group, if there is one. */
    private boolean isIsolated(int leader) {
        return !cuts.isEmpty()
                && ids.one().size() > 1
                && IntStream.range(0, ids.one().size())
                        .map(local -> ids.inRun(ids.groupOf(leader), local))
                        .noneMatch(other -> other != leader && areLinked(leader, other));
    }

    private boolean responds(int replica) {
        return !crashed.get(replica) && suspensions[replica] == 0 && !tooSlow.get(replica);
    }

    private boolean areLinked(int leader, int peer) {
        return cuts.isEmpty()
                || cuts.values().stream()
                        .flatMap(List::stream)
                        .noneMatch(cut -> cut.contains(leader, peer) || cut.contains(peer, leader));
    }
}
