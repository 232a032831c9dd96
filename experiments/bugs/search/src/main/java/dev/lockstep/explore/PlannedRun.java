package dev.lockstep.explore;

import dev.lockstep.scenario.Scenario;
import org.jspecify.annotations.Nullable;

/**
 * A run that a strategy has chosen.
 *
 * @param seed the seed of the run. A branch reuses its parent's seed, so both runs are identical up to the first fault
 *     that differs
 * @param rounds decides the faults and operations during the run; null if the scenario has them
 * @param hasTrials whether the closed loops of the scenario are trials of liveness, whose stalls are prolonged
 */
public record PlannedRun(
        Scenario scenario, long seed, @Nullable RoundsPlan rounds, boolean hasTrials) {
    /** Creates a run that its scenario describes completely. */
    public PlannedRun(Scenario scenario, long seed) {
        this(scenario, seed, null, false);
    }

    /** Creates a run without trials. */
    public PlannedRun(Scenario scenario, long seed, @Nullable RoundsPlan rounds) {
        this(scenario, seed, rounds, false);
    }
}
