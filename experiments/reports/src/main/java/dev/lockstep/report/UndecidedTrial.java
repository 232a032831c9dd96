package dev.lockstep.report;

import dev.lockstep.check.Undecided;
import java.util.List;

/**
 * A trial in which some checks came to no answer.
 *
 * @param seed its seed
 * @param checks what is undecided; not empty
 */
public record UndecidedTrial(long seed, List<Undecided> checks) {

    /** Copies the list. */
    public UndecidedTrial {
        checks = List.copyOf(checks);
    }
}
