package dev.lockstep.shrink;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Trigger;
import java.util.ArrayList;
import java.util.List;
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
        return Stream.of(
                        atOneNode(fault, replicas),
                        FaultType.handler(fault).simpler(fault),
                        plainer(fault),
                        simplerInjected(fault))
                .flatMap(faults -> faults);
    }

    static Complexity complexity(Fault fault) {
        Complexity parameters = Plain.complexity((Record) fault);
        long roles = fault.targets().stream().filter(NodeTarget::isRole).count();
        Complexity injected = fault instanceof Trigger trigger
                ? Complexity.sum(trigger.inject().stream()
                        .map(FaultSimplifier::complexity)
                        .toList())
                : Complexity.NONE;
        return parameters
                .plus(injected)
                .plus(new Complexity(roles + FaultType.handler(fault).shapeComplexity(fault), 0, 0));
    }

    /** A trigger with one of its faults simplified. Their targets stay, because those may depend on the firing. */
    private static Stream<Fault> simplerInjected(Fault fault) {
        if (!(fault instanceof Trigger trigger)) {
            return Stream.empty();
        }
        return IntStream.range(0, trigger.inject().size()).boxed().flatMap(index -> {
            Fault injected = trigger.inject().get(index);
            return Stream.concat(FaultType.handler(injected).simpler(injected), plainer(injected))
                    .map(simpler -> {
                        List<Fault> faults = new ArrayList<>(trigger.inject());
                        faults.set(index, simpler);
                        return trigger.injecting(faults);
                    });
        });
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
