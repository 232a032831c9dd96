package dev.lockstep.shrink;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Trigger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Shrinks a single fault. It replaces roles with fixed nodes and partitions with the isolation of one node, resets
 * parameters to their defaults, and makes time windows rounder, shorter and earlier.
 */
final class FaultSimplifier {

    private FaultSimplifier() {}

    /**
     * Returns candidate simplifications of a fault in a cluster of the given size. Some may be no simpler than the
     * original.
     */
    static Stream<Fault> simpler(Fault fault, int replicas) {
        return Stream.of(
                        atOneNode(fault, replicas),
                        FaultType.handler(fault).simpler(fault),
                        simplerParameters(fault),
                        simplerInjected(fault))
                .flatMap(faults -> faults);
    }

    static Complexity complexity(Fault fault) {
        Complexity parameters = RecordSimplifier.complexity((Record) fault);
        long roles = fault.targets().stream().filter(NodeTarget::isRole).count()
                + fault.targets().stream()
                        .filter(MachineTargets::isMachine)
                        .filter(MachineTargets::isUnresolved)
                        .count();
        Complexity injected = fault instanceof Trigger trigger
                ? Complexity.sum(trigger.inject().stream()
                        .map(FaultSimplifier::complexity)
                        .toList())
                : Complexity.NONE;
        return parameters
                .plus(injected)
                .plus(new Complexity(roles + FaultType.handler(fault).shapeComplexity(fault), 0, 0));
    }

    /**
     * Returns copies of a trigger with one injected fault simplified. Targets are unchanged, because they may depend on
     * the firing.
     */
    private static Stream<Fault> simplerInjected(Fault fault) {
        if (!(fault instanceof Trigger trigger)) {
            return Stream.empty();
        }
        return IntStream.range(0, trigger.inject().size()).boxed().flatMap(index -> {
            Fault injected = trigger.inject().get(index);
            return Stream.concat(FaultType.handler(injected).simpler(injected), simplerParameters(injected))
                    .map(simpler -> {
                        List<Fault> faults = new ArrayList<>(trigger.inject());
                        faults.set(index, simpler);
                        return trigger.injecting(faults);
                    });
        });
    }

    private static Stream<Fault> atOneNode(Fault fault, int replicas) {
        if (fault.targets().stream().noneMatch(NodeTarget::isRole)
                || fault.targets().stream().anyMatch(GroupSimplifier::needsGroups)) {
            return Stream.empty();
        }
        return IntStream.range(0, replicas)
                .mapToObj(NodeTarget::node)
                .map(node -> fault.aimed(target -> target.isRole() ? node : target));
    }

    private static Stream<Fault> simplerParameters(Fault fault) {
        return RecordSimplifier.candidates((Record) fault).map(Fault.class::cast);
    }
}
