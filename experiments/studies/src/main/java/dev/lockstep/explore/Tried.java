package dev.lockstep.explore;

import dev.lockstep.fault.FaultPlan;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.store.Capsule;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What came of a run.
 *
 * @param scenario that was run
 * @param faults of the run, those drawn from the seed included
 * @param administration the same of administrative actions
 * @param seed of the run
 * @param events number of events
 * @param cpuSeconds CPU time that it took
 * @param states its features: abstract states, branches with their hit-count buckets, and "sometimes" assertions
 * @param failure replays the check that failed; null if all held
 */
public record Tried(
        Scenario scenario,
        FaultPlan faults,
        List<ScheduledAction> administration,
        long seed,
        long events,
        double cpuSeconds,
        Set<Long> states,
        @Nullable Capsule failure) {

    /** The scenario with the faults and actions of this run named one by one. */
    Scenario resolved() {
        return scenario.toBuilder()
                .faults(faults)
                .randomFaults(null)
                .pauses(null)
                .administration(administration)
                .randomAdministration(null)
                .build();
    }
}
