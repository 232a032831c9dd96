package dev.lockstep.explore;

import dev.lockstep.explore.rounds.Rounds;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A run that a strategy has chosen.
 *
 * @param seed the seed of the run. A branch reuses its parent's seed, so both runs are identical up to the first fault
 *     that differs
 * @param rounds decides the faults and operations during the run; null if the scenario has them
 * @param hasTrials whether the closed loops of the scenario are trials of liveness, whose stalls are prolonged
 */
public record PlannedRun(Scenario scenario, long seed, Rounds.@Nullable Plan rounds, boolean hasTrials) {
    /** Creates a run that its scenario describes completely. */
    public PlannedRun(Scenario scenario, long seed) {
        this(scenario, seed, null, false);
    }

    /** Creates a run without trials. */
    public PlannedRun(Scenario scenario, long seed, Rounds.@Nullable Plan rounds) {
        this(scenario, seed, rounds, false);
    }

    /** Returns a scenario that describes the run completely. Rounds are played to record them. */
    Scenario resolved() {
        if (rounds == null) {
            return scenario;
        }
        Rounds played = new Rounds(scenario, seed, rounds, List.of(), () -> false);
        played.play();
        return played.recorded();
    }
}
