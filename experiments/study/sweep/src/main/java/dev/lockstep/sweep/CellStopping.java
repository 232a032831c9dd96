package dev.lockstep.sweep;

import dev.lockstep.node.Internal;

/** A sequential stopping rule that decides when a cell has run enough seeds. */
@Internal
@FunctionalInterface
public interface CellStopping {

    /** The rule that runs all seeds in every cell. */
    CellStopping NEVER = run -> false;

    /**
     * Returns whether the cell of a run needs no more seeds.
     *
     * @param run the latest completed run; runs are passed in grid order, so the decision does not depend on the worker
     *     count
     */
    boolean isEnough(SweepRun run);

    /** Returns this rule as it was before the first run. */
    default CellStopping restarted() {
        return this;
    }
}
