package dev.lockstep.scenario;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultInjector;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What became of the faults of a run.
 *
 * @param windows one for each fault of the plan
 * @param effective the faults that had an effect, with their roles resolved
 * @param lostData the synced data that each of them destroyed, in words; absent if none
 * @param endless those of them that neither end nor are healed
 */
record FaultOutcomes(List<FaultWindow> windows, FaultPlan effective, Map<Fault, String> lostData, Set<Fault> endless) {

    /** Collects the outcomes of a plan that has the scenario's own faults first, and then the generated ones. */
    static FaultOutcomes of(Scenario scenario, FaultPlan plan, FaultInjector injector, long endNanos) {
        FaultPlan resolved = injector.resolvedPlan();
        List<FaultWindow> windows = new ArrayList<>(FaultTimes.windows(resolved, endNanos));
        List<Fault> effective = new ArrayList<>();
        Map<Fault, String> lostData = new LinkedHashMap<>();
        for (int i = 0; i < plan.size(); i++) {
            Fault planned = plan.faults().get(i);
            String reason = injector.whyNoEffect(i);
            boolean isGenerated = i >= scenario.faults().size();
            if (reason == null) {
                effective.add(resolved.faults().get(i));
                String lost = injector.lostData(i);
                if (lost != null) {
                    lostData.put(resolved.faults().get(i), lost);
                }
            } else if (!isGenerated || FaultType.of(planned) != FaultType.HEAL) {
                // the heal of a random plan only marks the end of the fault-injection phase
                windows.set(i, windows.get(i).without(new FaultWindow.NoEffect(reason, planned.text(), isGenerated)));
            }
        }
        FaultEnds ends = new FaultEnds(resolved);
        Set<Fault> endless =
                effective.stream().filter(fault -> ends.of(fault) == null).collect(Collectors.toSet());
        return new FaultOutcomes(List.copyOf(windows), new FaultPlan(effective), lostData, endless);
    }
}
