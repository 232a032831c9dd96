package dev.lockstep.property;

import com.google.common.collect.MapMaker;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.scenario.Scenario;
import java.util.Map;

/**
 * Remembers which scenarios of a property come from exploration, because jqwik passes on only the scenario. They are compared by
 * identity: a bounded run may equal one of them.
 */
final class ExploredScenarios {

    private final Map<Scenario, Boolean> hasTrials = new MapMaker().weakKeys().makeMap();

    /** Adds a run, and returns its scenario. */
    Scenario add(PlannedRun run) {
        hasTrials.put(run.scenario(), run.hasTrials());
        return run.scenario();
    }

    /** Adds and returns a scenario without trials, such as a shrinking candidate. */
    Scenario add(Scenario scenario) {
        hasTrials.putIfAbsent(scenario, false);
        return scenario;
    }

    boolean contains(Scenario scenario) {
        return hasTrials.containsKey(scenario);
    }

    boolean hasTrials(Scenario scenario) {
        return hasTrials.getOrDefault(scenario, false);
    }
}
