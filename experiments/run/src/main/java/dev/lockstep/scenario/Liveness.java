package dev.lockstep.scenario;

import dev.lockstep.data.Default;
import dev.lockstep.data.Quantities;
import java.time.Duration;

/**
 * A check that each client makes progress while a minority of the replicas may stay faulty.
 *
 * <p>The <em>core</em> consists of the replicas that no fault affects from {@code from} on. If the core is a quorum,
 * and the protocol tolerates the faults of the other replicas, then every client that is connected to the core must be
 * served, and every replica of the core must catch up. Otherwise the check is undecided.
 *
 * @param from the virtual time by which the core has healed
 * @param within the longest allowed time without progress for one operation, client or lagging replica
 * @param optional whether the check counts as not run, instead of undecided, if no progress is owed
 */
public record Liveness(
        @Default("0s") Duration from,
        Duration within,
        @Default("false") boolean optional) {

    /**
     * Validates the durations.
     *
     * @throws IllegalArgumentException if {@code from} is negative or {@code within} is not positive
     */
    public Liveness {
        Quantities.requireNotNegative("from", from);
        Quantities.requirePositive("within", within);
    }
}
