package dev.lockstep.shrink;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What is simpler than one fault: a node in place of a role, one node cut off in place of other partitions, parameters at
 * their defaults, and rounder, shorter and earlier windows.
 */
final class FaultSimplifier {

    private FaultSimplifier() {}

    /** Simpler faults, in a cluster with so many replicas. Some may be as complex as before. */
    static Stream<Fault> simpler(Fault fault, int replicas) {
        return Stream.of(atOneNode(fault, replicas), FaultType.handler(fault).simpler(fault), plainer(fault))
                .flatMap(faults -> faults);
    }

    static Complexity complexity(Fault fault) {
        Complexity parameters = Plain.complexity((Record) fault);
        long roles = fault.targets().stream().filter(NodeTarget::isRole).count();
        return parameters.plus(new Complexity(roles + FaultType.handler(fault).shapeComplexity(fault), 0, 0));
    }

    private static Stream<Fault> atOneNode(Fault fault, int replicas) {
        if (fault.targets().stream().noneMatch(NodeTarget::isRole)) {
            return Stream.empty();
        }
        return IntStream.range(0, replicas)
                .mapToObj(NodeTarget::node)
                .map(node -> fault.aimed(target -> target.isRole() ? node : target));
    }

    private static Stream<Fault> plainer(Fault fault) {
        return Plain.plainer((Record) fault).map(Fault.class::cast);
    }
}
