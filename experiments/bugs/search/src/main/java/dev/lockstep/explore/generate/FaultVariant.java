package dev.lockstep.explore.generate;

import dev.lockstep.explore.StepType;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.KeyedDraw;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One way to inject a kind of fault, such as a crash that loses unsynced writes.
 *
 * @param weight how often it is sampled, relative to the others
 * @param targets the distinct ways to aim it
 */
public record FaultVariant(
        String name,
        FaultType type,
        Budget budget,
        int weight,
        List<Target> targets,
        Function<Slot, List<Fault>> generator) {

    /** A limit of the fault model that one fault may use up. A short run has at most one step for each. */
    public enum Budget {
        NONE,
        /** Overlapping slowdowns multiply, and the backlog would outlast the healing. */
        SLOWDOWN,
        SLOW_THREADS,
        CLOCK_DRIFT,
        /** A replica that is Byzantine or loses synced data. */
        FAULTY_REPLICA,
        FAULTY_CLIENT
    }

    /**
     * The nodes at which a fault is aimed.
     *
     * @param nodes each of these gets the fault
     * @param peers the other ends of the affected links or messages; empty for all
     */
    public record Target(String name, List<NodeTarget> nodes, List<NodeTarget> peers) {

        static Target of(NodeTarget node) {
            return new Target(node.isRole() ? node.toString() : "replica " + node.id(), List.of(node), List.of());
        }

        Target towards(Target peer) {
            return new Target(name + " with " + peer.name, nodes, peer.nodes);
        }
    }

    /**
     * The place and time of one fault.
     *
     * @param lasts null if the fault is permanent
     * @param stepCounts the expected number of the replicas' steps of each type
     * @param others the faults that the run already has
     */
    record Slot(
            KeyedDraw draw,
            FaultTiming times,
            NodeTarget node,
            List<NodeTarget> peers,
            Duration at,
            @Nullable Duration lasts,
            SortedMap<StepType, Integer> stepCounts,
            List<Fault> others) {

        /** Returns the duration of a fault that cannot be permanent. */
        Duration window() {
            return Objects.requireNonNull(lasts);
        }

        List<NodeTarget> self() {
            return List.of(node);
        }

        /** Samples a duration between two multiples of the timeouts. */
        Duration timeouts(String purpose, double min, double max) {
            return times.scale().sample(draw, purpose, min, max);
        }
    }

    FaultVariant aimedAt(List<Target> others) {
        return new FaultVariant(name, type, budget, weight, others, generator);
    }

    FaultVariant using(Budget limit) {
        return new FaultVariant(name, type, limit, weight, targets, generator);
    }

    /** Returns whether the fault can last to the end of a run, and then leaves the other replicas healthy. */
    boolean canBePermanent() {
        if (type.end() == FaultType.End.INSTANT || type.injectsFaults()) {
            return false;
        }
        return switch (type) {
            case REBOOT, OVERLOAD, SLOW_THREADS, CLOCK, ROUND_PARTITIONS -> false;
            case BYZANTINE -> budget == Budget.FAULTY_REPLICA;
            default -> budget != Budget.FAULTY_REPLICA;
        };
    }
}
