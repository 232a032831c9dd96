package dev.lockstep.scenario;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.measure.SuccessTimeline;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** Attributes outages and throughput recovery to the faults of a run. */
final class FaultImpacts {

    private FaultImpacts() {}

    /**
     * What clients felt of each fault of a plan.
     *
     * @param startNanos when the workload began
     * @param stopNanos when it ended
     */
    static List<FaultImpact> of(FaultPlan plan, SuccessTimeline successes, long startNanos, long stopNanos) {
        List<FaultImpact> impacts = new ArrayList<>();
        TreeSet<Long> begins = new TreeSet<>();
        plan.faults().forEach(fault -> begins.add(fault.at().toNanos()));
        for (Fault fault : plan.faults()) {
            long from = Math.max(startNanos, fault.at().toNanos());
            Long later = begins.higher(from);
            long next = later == null ? stopNanos : Math.min(later, stopNanos);
            Double recovery = successes.recoverySeconds(from, startNanos, stopNanos);
            impacts.add(new FaultImpact(
                    fault.text(),
                    from < next ? successes.longestOutageSeconds(from, next) : 0,
                    recovery,
                    recovery == null && successes.isLost(from, startNanos, stopNanos)));
        }
        return List.copyOf(impacts);
    }
}
