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

/** Adapts fault plans to smaller clusters. */
final class FaultRemapper {

    /** The number of replica subsets to try: enough to cover most cases without dominating the run count. */
    private static final int MAX_CHOICES = 8;

    private static final int REMOVED = -1;

    private FaultRemapper() {}

    /**
     * Returns candidate plans for a smaller cluster. The first candidates each remove a different set of replicas
     * together with their faults; the last reassigns the faults of the removed replicas to the remaining ones. A
     * partition loses its removed nodes, and is dropped if it no longer separates any. Clients are removed from the
     * highest ID down.
     * The same replicas are removed from each group.
     */
    static Stream<FaultPlan> into(FaultPlan plan, Cluster cluster, Cluster smaller, int groups) {
        int replicas = cluster.replicas() / groups;
        int fewer = smaller.replicas() / groups;
        int choices = fewer == replicas ? 1 : Math.min(replicas, MAX_CHOICES);
        Stream<FaultPlan> withoutReplicas = IntStream.range(0, choices)
                .mapToObj(first -> mapping(cluster, smaller, id -> {
                    int rotated = Math.floorMod(id - first, replicas);
                    return rotated < fewer ? id / replicas * fewer + rotated : REMOVED;
                }))
                .map(mapping -> renamed(plan, mapping, mapping));
        IntUnaryOperator reassigned = mapping(cluster, smaller, id -> id / replicas * fewer + id % replicas % fewer);
        IntUnaryOperator kept = mapping(
                cluster, smaller, id -> id % replicas < fewer ? id / replicas * fewer + id % replicas : REMOVED);
        return Stream.concat(withoutReplicas, Stream.of(renamed(plan, reassigned, kept)))
                .distinct();
    }

    /** Returns the mapping from old to new node IDs. */
    private static IntUnaryOperator mapping(Cluster cluster, Cluster smaller, IntUnaryOperator replicas) {
        return id -> {
            int client = id - cluster.replicas();
            if (client < 0) {
                return replicas.applyAsInt(id);
            }
            return client < smaller.clients() ? smaller.replicas() + client : REMOVED;
        };
    }

    private static FaultPlan renamed(FaultPlan plan, IntUnaryOperator mapping, IntUnaryOperator partitionMapping) {
        return new FaultPlan(plan.faults().stream()
                .flatMap(fault ->
                        renamed(fault, FaultType.of(fault) == FaultType.PARTITION ? partitionMapping : mapping)
                                .stream())
                .toList());
    }

    private static Optional<Fault> renamed(Fault fault, IntUnaryOperator mapping) {
        return FaultType.handler(fault)
                .restrict(fault, target -> exists(target, mapping))
                .map(left -> left.aimed(target -> renamed(target, mapping)));
    }

    private static boolean exists(NodeTarget target, IntUnaryOperator mapping) {
        return target.isRole() || mapping.applyAsInt(target.id()) != REMOVED;
    }

    private static NodeTarget renamed(NodeTarget target, IntUnaryOperator mapping) {
        return target.isRole() ? target : NodeTarget.node(mapping.applyAsInt(target.id()));
    }
}
