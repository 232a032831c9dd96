package dev.lockstep.scenario;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultInjector;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.host.DiskFate;
import java.util.ArrayList;
import java.util.List;

/**
 * What became of the faults of a run.
 *
 * @param windows one for each fault of the plan
 * @param effective the faults that had an effect, with their roles resolved
 */
record FaultOutcomes(List<FaultWindow> windows, FaultPlan effective) {

    /** Collects the outcomes of a plan that has the scenario's own faults first, and then the generated ones. */
    static FaultOutcomes of(Scenario scenario, FaultPlan plan, FaultInjector injector, long endNanos) {
        FaultPlan resolved = injector.resolvedPlan();
        List<FaultWindow> windows = new ArrayList<>(FaultTimes.windows(resolved, endNanos));
        List<Fault> effective = new ArrayList<>();
        for (int i = 0; i < plan.size(); i++) {
            Fault planned = plan.faults().get(i);
            String reason = injector.whyNoEffect(i);
            boolean isGenerated = i >= scenario.faults().size();
            if (reason == null) {
                effective.add(resolved.faults().get(i));
            } else if (!isGenerated || FaultType.of(planned) != FaultType.HEAL) {
                // the heal of a random plan only marks the end of the fault-injection phase
                windows.set(i, windows.get(i).without(new FaultWindow.NoEffect(reason, planned.text(), isGenerated)));
            }
        }
        return new FaultOutcomes(List.copyOf(windows), new FaultPlan(effective));
    }

    /**
     * The violation, followed by the disks that were wiped if the protocol does not tolerate that many. It stays as it is if its
     * check has said so itself, if the protocol declares no quorum, or if the disks may belong to another group.
     */
    Violation explain(Violation violation, Scenario scenario) {
        List<Integer> wiped = effective.faults().stream()
                .filter(fault -> fault instanceof NodeFault.Crash crash && crash.disk() == DiskFate.WIPE)
                .map(fault -> fault.targets().get(0).id())
                .filter(scenario.cluster()::isReplica)
                .distinct()
                .sorted()
                .toList();
        String detail = violation.detail();
        if (wiped.isEmpty() || scenario.groups() > 1 || detail.contains("fault model")) {
            return violation;
        }
        Deployment<?> deployment = scenario.deployment();
        int tolerated = deployment.survivedByzantine();
        if (deployment.quorum() == 0 || deployment.needsNoQuorum() || wiped.size() <= tolerated) {
            return violation;
        }
        String note = "; the disks of replicas " + wiped + " were wiped, which is outside the fault model of "
                + scenario.protocol() + " (it tolerates " + tolerated + ")";
        return new Violation(
                violation.invariant(),
                detail + note,
                violation.event(),
                violation.timeNanos(),
                violation.node(),
                violation.facts());
    }
}
