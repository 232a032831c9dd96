package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import java.util.List;

/** The runs of a sweep that an earlier execution completed and stored, on this machine or another. */
@Internal
public interface KeptRuns extends AutoCloseable {

    /** Returns the number of runs stored in grid order, excluding runs skipped by a stopping rule. */
    int count();

    /**
     * Reads the next stored run.
     *
     * @param index the run's index in the sweep
     */
    SweepRun next(int index);

    /** Returns the Lockstep version that executed the run last returned by {@link #next}. */
    String version();

    /** Returns the description of the stored sweep, or of one of its shards. All rows have its definitions of the metrics. */
    StoredSweep sweep();

    /** Returns the runs that completed out of order, in no particular order. */
    List<SweepRun> ahead();

    @Override
    void close();
}
