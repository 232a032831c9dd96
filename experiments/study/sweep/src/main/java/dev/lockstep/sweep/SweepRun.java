package dev.lockstep.sweep;

import dev.lockstep.fault.FaultPlan;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.results.TakenNames;
import dev.lockstep.store.Capsule;
import org.jspecify.annotations.Nullable;

/**
 * A completed run of a sweep.
 *
 * @param index the zero-based index of the run in the sweep
 * @param cell the cell of the run
 * @param result the result of the run
 * @param faults the injected faults, including those generated from the seed
 * @param capsule the reproduction data if a check failed, or else null
 * @param worker the zero-based index of the executing worker, which is nondeterministic
 * @param heap the heap samples if the run executed with no other run in parallel, or else null
 */
public record SweepRun(
        int index,
        Cell cell,
        RunResult result,
        FaultPlan faults,
        @Nullable Capsule capsule,
        int worker,
        @Nullable HeapUse heap) {

    public SweepRun {
        result = TakenNames.withoutWithheld(cell.scenario(), result);
    }

    /** Creates a run without heap samples. */
    public SweepRun(int index, Cell cell, RunResult result, FaultPlan faults, @Nullable Capsule capsule, int worker) {
        this(index, cell, result, faults, capsule, worker, null);
    }

    /** Returns whether the run was stopped before its end, without a failed check. */
    @Internal
    public boolean isStopped() {
        return result.stopped().equals("STOPPED");
    }

    /** Returns a copy with the given heap samples. */
    SweepRun withHeap(HeapUse seen) {
        return new SweepRun(index, cell, result, faults, capsule, worker, seen);
    }
}
