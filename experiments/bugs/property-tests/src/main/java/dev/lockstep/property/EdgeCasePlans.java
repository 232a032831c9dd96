package dev.lockstep.property;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DiskFate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Edge-case fault plans: short, extreme plans that every protocol should be tested with, but that a few random tries
 * would miss.
 */
final class EdgeCasePlans {

    private static final Duration AT = Duration.ofSeconds(2);
    private static final Duration DURATION = Duration.ofSeconds(1);

    private EdgeCasePlans() {}

    /**
     * Returns the plans for the enabled kinds of faults: a cluster-wide power failure, and the isolation or pause of
     * the most important node.
     *
     * @param first the most important node, by role or by id
     */
    static List<FaultPlan> of(List<FaultKind> kinds, int replicas, NodeTarget first) {
        List<FaultPlan> plans = new ArrayList<>();
        if (kinds.contains(FaultKind.CRASH)) {
            plans.add(new FaultPlan(IntStream.range(0, replicas)
                    .<Fault>mapToObj(
                            id -> new NodeFault.Crash(NodeTarget.node(id), AT, DURATION, DiskFate.LOSE_UNSYNCED))
                    .toList()));
        }
        if (kinds.contains(FaultKind.PARTITION)) {
            plans.add(FaultPlan.of(new LinkFault.Isolate(first, AT, DURATION)));
        }
        if (kinds.contains(FaultKind.PAUSE)) {
            plans.add(FaultPlan.of(new NodeFault.Pause(first, AT, DURATION)));
        }
        return plans;
    }
}
