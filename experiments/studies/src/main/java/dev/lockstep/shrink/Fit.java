package dev.lockstep.shrink;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.Cluster;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Fits fault plans into smaller clusters. */
final class Fit {

    /** Enough to meet most of what matters, and few beside the other runs of a shrinking. */
    private static final int MOST_CHOICES = 8;

    private static final int GONE = -1;

    private Fit() {}

    /**
     * Plans for fewer nodes. The first ones leave out replicas together with their faults, each time other replicas; the
     * last one hands the faults of those that are gone to others. A partition goes on without the nodes that are gone, and
     * is left out if nobody is parted any more. Clients go from the last one on.
     */
    static Stream<FaultPlan> into(FaultPlan plan, Cluster cluster, Cluster smaller) {
        int replicas = cluster.replicas();
        int fewer = smaller.replicas();
        int choices = fewer == replicas ? 1 : Math.min(replicas, MOST_CHOICES);
        Stream<FaultPlan> withoutSome = IntStream.range(0, choices)
                .mapToObj(first -> names(cluster, smaller, id -> {
                    int turned = Math.floorMod(id - first, replicas);
                    return turned < fewer ? turned : GONE;
                }))
                .map(names -> renamed(plan, names, names));
        IntUnaryOperator handedOver = names(cluster, smaller, id -> id % fewer);
        IntUnaryOperator kept = names(cluster, smaller, id -> id < fewer ? id : GONE);
        return Stream.concat(withoutSome, Stream.of(renamed(plan, handedOver, kept)))
                .distinct();
    }

    /** The new ids of all nodes. */
    private static IntUnaryOperator names(Cluster cluster, Cluster smaller, IntUnaryOperator replicas) {
        return id -> {
            int client = id - cluster.replicas();
            if (client < 0) {
                return replicas.applyAsInt(id);
            }
            return client < smaller.clients() ? smaller.replicas() + client : GONE;
        };
    }

    private static FaultPlan renamed(FaultPlan plan, IntUnaryOperator names, IntUnaryOperator namesInGroups) {
        return new FaultPlan(plan.faults().stream()
                .flatMap(fault ->
                        renamed(fault, FaultType.of(fault) == FaultType.PARTITION ? namesInGroups : names).stream())
                .toList());
    }

    private static Optional<Fault> renamed(Fault fault, IntUnaryOperator names) {
        return FaultType.handler(fault)
                .restrict(fault, target -> exists(target, names))
                .map(left -> left.aimed(target -> renamed(target, names)));
    }

    private static boolean exists(NodeTarget target, IntUnaryOperator names) {
        return target.isRole() || names.applyAsInt(target.id()) != GONE;
    }

    private static NodeTarget renamed(NodeTarget target, IntUnaryOperator names) {
        return target.isRole() ? target : NodeTarget.node(names.applyAsInt(target.id()));
    }
}
