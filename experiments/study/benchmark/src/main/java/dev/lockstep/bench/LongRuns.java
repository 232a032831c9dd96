package dev.lockstep.bench;

import dev.lockstep.sweep.HeapUse;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.util.ArrayList;
import java.util.List;

/** Collects the resource usage of the runs that executed with no other run in parallel. */
public final class LongRuns implements SweepSink {

    private final List<LongRun> runs = new ArrayList<>();

    @Override
    public void completed(SweepRun run) {
        HeapUse heap = run.heap();
        if (heap != null) {
            runs.add(LongRun.of(run, heap));
        }
    }

    /** Returns the runs received so far, in order. */
    public List<LongRun> runs() {
        return List.copyOf(runs);
    }
}
