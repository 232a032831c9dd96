package dev.lockstep.explore;

import dev.lockstep.scenario.Scenario;

/** Decides what to run next. */
public interface Strategy {

    /** The scenario that belongs to a seed, and that is run with this seed. It follows from the seed and what was learnt. */
    Scenario scenario(long seed);

    /** The run that belongs to a seed. A strategy that repeats or branches from earlier runs chooses their seeds instead. */
    default PlannedRun plan(long seed) {
        return new PlannedRun(scenario(seed), seed);
    }

    /**
     * Takes note of a run. Runs are told in the order of their seeds, and a fixed number of them later than they were asked
     * for, so that nothing depends on how many take place at the same time.
     */
    default void learn(Tried tried) {}
}
