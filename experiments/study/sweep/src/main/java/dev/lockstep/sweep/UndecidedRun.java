package dev.lockstep.sweep;

import dev.lockstep.check.Undecided;
import java.util.List;

/**
 * A run with at least one undecided check and no failed check.
 *
 * @param cell the cell of the run
 * @param seed the seed of the run
 * @param checks the undecided checks; never empty
 */
public record UndecidedRun(Cell cell, long seed, List<Undecided> checks) {

    public UndecidedRun {
        checks = List.copyOf(checks);
    }
}
