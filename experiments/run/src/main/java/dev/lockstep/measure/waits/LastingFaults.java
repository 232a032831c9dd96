package dev.lockstep.measure.waits;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.TargetLists;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.network.LinkSet;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The faults that affect one group at or after a given time. A fault without an end is permanent. A fault that ends is
 * intermittent: it may recur, so its nodes and links never count as healthy again.
 */
final class LastingFaults {

    private final Cluster group;
    private final IntUnaryOperator idInRun;
    private final long fromNanos;

    /** Whether a fault with an end counts as permanent while it is active. */
    private final boolean ignoresEnds;

    /** The active faults, by plan index. */
    private final Map<Integer, Fault> open = new LinkedHashMap<>();

    private final List<Fault> ended = new ArrayList<>();
    private final BitSet byzantine = new BitSet();

    /** The nodes that are down, including those that crashed on an exception rather than by an injected fault. */
    private final BitSet down = new BitSet();

    LastingFaults(Cluster group, IntUnaryOperator idInRun, long fromNanos) {
        this(group, idInRun, fromNanos, false);
    }

    /** Returns a tracker of only the currently active faults, which it treats as permanent. */
    static LastingFaults inEffect(Cluster group, IntUnaryOperator idInRun) {
        return new LastingFaults(group, idInRun, Long.MAX_VALUE, true);
    }

    private LastingFaults(Cluster group, IntUnaryOperator idInRun, long fromNanos, boolean ignoresEnds) {
        this.ignoresEnds = ignoresEnds;
        this.group = group;
        this.idInRun = idInRun;
        this.fromNanos = fromNanos;
    }

    /** Processes an event, and returns whether it may have changed the {@link #health}. */
    boolean follow(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof FaultEvent.Began began) {
            if (FaultType.of(began.fault()).end() != FaultType.End.INSTANT) {
                open.put(began.index(), began.fault());
            }
        } else if (event instanceof FaultEvent.Ended end) {
            open.remove(end.index());
            if (timeNanos > fromNanos) {
                ended.add(end.fault());
            }
        } else if (event instanceof NodeLifecycle.Compromised) {
            byzantine.set(node);
        } else if (event instanceof NodeLifecycle.Crashed) {
            down.set(node);
        } else if (event instanceof NodeLifecycle.Started) {
            down.clear(node);
        } else {
            return false;
        }
        return true;
    }

    /** Returns whether every node and link is healthy. */
    boolean isEmpty() {
        return open.isEmpty() && ended.isEmpty() && byzantine.isEmpty() && down.isEmpty();
    }

    boolean isDown(int node) {
        return down.get(node);
    }

    boolean hasReplicaDown() {
        return !down.get(0, group.replicas()).isEmpty();
    }

    int byzantineReplicas() {
        return byzantine.get(0, group.replicas()).cardinality();
    }

    /** Returns the state of the group's nodes and links. */
    GroupHealth health() {
        GroupHealth health = new GroupHealth(group);
        open.values().forEach(fault -> apply(fault, ignoresEnds || fault.window() == null, health));
        ended.forEach(fault -> apply(fault, false, health));
        byzantine.stream().forEach(health::compromise);
        down.stream().filter(node -> !health.isDegraded(node)).forEach(health::stop);
        return health;
    }

    private void apply(Fault fault, boolean isPermanent, GroupHealth health) {
        FaultType type = FaultType.of(fault);
        if (type.scope() == FaultType.Scope.LINKS) {
            applyToLinks(fault, isPermanent, health);
        } else if (type.scope() != FaultType.Scope.PLAN
                && type.end() != FaultType.End.INSTANT
                && type.category() != FaultType.Category.ATTACKS) {
            boolean isSilent = type.nodeState() == FaultType.NodeState.DOWN
                    || type.nodeState() == FaultType.NodeState.UNRESPONSIVE;
            named(FaultType.subjects(fault)).stream().forEach(isSilent && isPermanent ? health::stop : health::degrade);
        }
    }

    private void applyToLinks(Fault fault, boolean isPermanent, GroupHealth health) {
        boolean cutsAll = FaultType.of(fault).category() == FaultType.Category.CUTS;
        LinkSet cut = null;
        if (cutsAll
                || FaultType.of(fault) == FaultType.DROP_MESSAGES
                || FaultType.of(fault) == FaultType.ROUND_PARTITIONS) {
            Optional<Fault> part = withinGroup(fault);
            if (part.isEmpty()) {
                return;
            }
            cut = FaultType.handler(part.get()).unusable(part.get(), group);
        }
        TargetLists.Ends ends = TargetLists.Ends.of(fault);
        BitSet senders = namedOrAll(ends.from());
        BitSet receivers = namedOrAll(ends.to());
        // links that drop selected messages still carry the others
        boolean isSevered = cutsAll && isPermanent && !FaultType.sparesATransport(fault);
        health.impair(senders, receivers, cut, isSevered);
    }

    /** Returns the part of a fault that concerns the group, in its own ids, so that its cut is small. */
    private Optional<Fault> withinGroup(Fault fault) {
        return FaultType.within(
                fault, IntStream.range(0, group.size()).map(idInRun).boxed().toList());
    }

    private BitSet namedOrAll(List<NodeTarget> targets) {
        BitSet nodes = named(targets);
        nodes.set(0, targets.isEmpty() ? group.size() : 0);
        return nodes;
    }

    private BitSet named(List<NodeTarget> targets) {
        BitSet ids = new BitSet();
        for (NodeTarget target : targets) {
            if (!target.isRole()) {
                ids.set(target.id());
            }
        }
        BitSet nodes = new BitSet();
        for (int node = 0; node < group.size(); node++) {
            if (ids.get(idInRun.applyAsInt(node))) {
                nodes.set(node);
            }
        }
        return nodes;
    }
}
