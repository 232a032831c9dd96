package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import java.util.List;

/** Runs of a sweep that have ended before, here or elsewhere. */
@Internal
public interface KeptRuns extends AutoCloseable {

    /** How many there are, from the first of the sweep on, without those that were not needed. */
    int count();

    /**
     * The next of these, in their order.
     *
     * @param index the number that it has in the sweep
     */
    SweepRun next(int index);

    /** The Lockstep version that executed the run that {@link #next} returned last. */
    String version();

    /** Those that ended before their turn, in any order. */
    List<SweepRun> ahead();

    @Override
    void close();
}
