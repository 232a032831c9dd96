package dev.lockstep.fault;

import dev.lockstep.node.ContentHash;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A fault of a run, either planned or injected by a trigger, and its outcome. */
final class PlanEntry {

    /** The fault with unresolved roles and its time relative to the start of the run. */
    final Fault planned;

    /** The fault as written in the plan or trigger. */
    final Fault listed;

    /** The number of earlier entries of the same kind and time. */
    private final int rank;

    /** The firing that injected the fault, or null if it was planned. */
    final FaultEvent.@Nullable Fired firing;

    /** The fault with roles resolved to ids, once it has begun. */
    Fault resolved;

    /** Supplies the reason why the fault has had no effect, or null if it has had one. */
    Supplier<@Nullable String> outcome = () -> "the run ended before it";

    FaultInjector.Stage stage = FaultInjector.Stage.NOT_REACHED;

    boolean isSkipped;

    /** Whether a role was vacant at the planned time, so that the fault begins later or never. */
    boolean hasWaited;

    /** Why the node exited, if the fault was not planned but stands for a node's own exit. */
    @Nullable
    String exitReason;

    PlanEntry(Fault planned, Fault listed, int rank, FaultEvent.@Nullable Fired firing) {
        this.planned = planned;
        this.listed = listed;
        this.rank = rank;
        this.firing = firing;
        this.resolved = planned;
    }

    /**
     * Derives the key of the fault's random draws from its kind, its time, and its rank among faults of the same kind and
     * time. The key is therefore stable when roles are resolved or other faults are removed.
     */
    long identity() {
        return ContentHash.of(planned.getClass().getSimpleName())
                .add(planned.at().toNanos())
                .add((long) rank)
                .value();
    }
}
