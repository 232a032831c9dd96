package dev.lockstep.property;

import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import net.jqwik.api.statistics.Statistics;

/** Runs scenarios in tests. */
public final class Simulations {

    private Simulations() {}

    /**
     * Runs a scenario in virtual time, and returns what came of it, for properties that ask for more than the checks.
     * If an assertion of the property fails behind it, the run can be replayed, too.
     * An undecided check is printed, and fails it only if the scenario says so: see {@link RunResult#checks}.
     *
     * @param seed decides every random draw of the run
     * @throws ViolationError if a check of the scenario did not hold
     */
    public static RunResult check(Scenario scenario, long seed) {
        TriedRuns.add(scenario, seed);
        RunResult result = Runner.run(scenario, seed);
        PropertyChecks.add(result);
        if (!result.held()) {
            throw new ViolationError(scenario, seed, result.violations().get(0));
        }
        return result;
    }

    /**
     * Counts in the report of jqwik what was drawn: numbers of nodes, of faults and of actions, and kinds of faults. To be
     * called in a property.
     */
    public static void count(Scenario scenario) {
        Statistics.label("nodes").collect(scenario.nodes());
        Statistics.label("faults").collect(scenario.faults().size());
        Statistics.label("actions").collect(scenario.administration().size());
        scenario.faults()
                .faults()
                .forEach(fault -> Statistics.label("kinds of faults")
                        .collect(fault.getClass().getSimpleName()));
    }
}
