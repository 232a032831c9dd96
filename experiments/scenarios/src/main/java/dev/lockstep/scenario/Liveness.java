package dev.lockstep.scenario;

import dev.lockstep.data.Default;
import dev.lockstep.data.Quantities;
import java.time.Duration;

/**
 * Requires progress for each client while a minority of the replicas may stay faulty. The replicas that no fault affects from
 * {@code from} on are the core. If it is a quorum, and the protocol tolerates the faults of the others, then every client that is
 * connected to the core must be served, and every replica of the core must catch up. Otherwise the check is undecided.
 *
 * @param from when the core has healed
 * @param within the longest time without progress for one operation, client or lagging replica
 * @param optional whether the check counts as not run, instead of undecided, if no progress is owed
 */
public record Liveness(
        @Default("0s") Duration from,
        Duration within,
        @Default("false") boolean optional) {

    /** Checks the durations. */
    public Liveness {
        Quantities.requireNotNegative("from", from);
        Quantities.requirePositive("within", within);
    }
}
