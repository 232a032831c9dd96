package dev.lockstep.explore;

import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A run that a strategy has decided on. Building its scenario is the expensive part of planning, so a worker does that.
 *
 * @param builder may be called on any thread, so it must not read what the strategy learns later
 * @param feedback receives the result, on the thread of the strategy. Results arrive in seed order and lag behind planning by a
 *     deterministic number of runs, so an exploration does not depend on the number of workers
 */
public record Draft(Supplier<PlannedRun> builder, Consumer<Tried> feedback) {

    /** Returns a draft whose result does not affect later runs. */
    public static Draft of(Supplier<PlannedRun> builder) {
        return new Draft(builder, tried -> {});
    }

    /** Returns this draft with another receiver of its result. */
    public Draft notifying(Consumer<Tried> receiver) {
        return new Draft(builder, feedback.andThen(receiver));
    }
}
