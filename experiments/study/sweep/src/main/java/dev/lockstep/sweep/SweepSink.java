package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.notes.RunNote;
import java.util.Optional;

/** Receives the runs of a sweep in grid order, on the thread that runs the sweep. */
@FunctionalInterface
public interface SweepSink {

    /** A sink that ignores all runs. */
    SweepSink NONE = run -> {};

    /** Receives a completed run. All earlier runs in grid order have already been delivered. */
    void completed(SweepRun run);

    /** Receives, instead of {@link #completed}, a probe that a search has rejected. By default, it is treated like any run. */
    @Internal
    default void rejected(SweepRun run) {
        completed(run);
    }

    /** Returns the sink for probes that were stopped or lack metrics; empty if all runs must be complete. */
    @Internal
    default Optional<SweepSink> ofPartialRuns() {
        return equals(NONE) ? Optional.of(this) : Optional.empty();
    }

    /** Receives a note that a search adds to one of its runs. By default, it is ignored. */
    @Internal
    default void noted(RunNote note) {}

    /**
     * Receives a run as soon as it ends, on the worker thread that executed it. {@link #completed} follows once all
     * earlier runs have been delivered. The default implementation does nothing.
     */
    default void ended(SweepRun run) {
        // Most sinks only need the runs in order.
    }
}
