package dev.lockstep.measure.waits;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.node.ProtocolEvent;
import java.util.List;

/** Applies the rows of {@link Excuse} to one check of one group. The defaults are for a check outside a scenario, which has no evidence. */
public interface Excuses {

    /** Returns whether a row applies to a limit. A rule asks this before it stops its clock. */
    default boolean includes(Excuse excuse, TimeLimit limit) {
        return excuse.appliesTo(limit);
    }

    /** Returns whether links with heavy loss count as cut. They do not for a timeout that the user has chosen. */
    default boolean coversLossyLinks() {
        return false;
    }

    /** Collects evidence. Call this for each event. */
    default void follow(long timeNanos, int node, ProtocolEvent event) {}

    /** Returns whether the evidence for a limit is read from the running simulation, so that its check cannot be deferred. */
    default boolean readsSimulation(TimeLimit limit) {
        return false;
    }

    /**
     * Returns if an excuse covers a wait so far. The caller then starts its limit again.
     *
     * @throws InvariantViolation if none does
     */
    default void require(Overdue wait) {
        throw wait.violation().get();
    }

    /** Returns the first wait that has left the check undecided, if any. */
    default List<Undecided> undecided() {
        return List.of();
    }
}
