package dev.lockstep.fault;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A fault of a run, listed in its plan or injected by a trigger, and what has become of it. */
final class PlanEntry {

    /** With its roles, and with its time since the start of the run. */
    final Fault planned;

    /** As the plan or the trigger lists it. */
    final Fault listed;

    /** The number of earlier entries of the same kind and time. */
    final int rank;

    /** What injected it, or null. */
    final FaultEvent.@Nullable Fired firing;

    /** With ids instead of roles once it has begun. */
    Fault resolved;

    /** Why it has had no effect, or null if it has had one. */
    Supplier<@Nullable String> outcome = () -> "the run ended before it";

    boolean isSkipped;

    PlanEntry(Fault planned, Fault listed, int rank, FaultEvent.@Nullable Fired firing) {
        this.planned = planned;
        this.listed = listed;
        this.rank = rank;
        this.firing = firing;
        this.resolved = planned;
    }
}
