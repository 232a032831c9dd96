package dev.lockstep.explore;

import dev.lockstep.coverage.CombinationCoverage;
import dev.lockstep.scenario.Scenario;
import org.jspecify.annotations.Nullable;

/** Plans the runs of an exploration. */
public interface Strategy {

    /**
     * Decides on the run for a seed. It depends only on the seeds and the results so far. A run that repeats or branches from an
     * earlier one has that run's seed instead.
     */
    Draft draft(long seed);

    /** Returns the scenario of the next run, for a caller that gives no feedback. */
    default Scenario scenario(long seed) {
        return draft(seed).builder().get().scenario();
    }

    /** Returns how far the enumeration has got, or null if this strategy has none. */
    default @Nullable CombinationCoverage combinations() {
        return null;
    }
}
