package dev.lockstep.sweep;

import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.store.Capsule;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Executes one run of a sweep on the calling thread. */
@FunctionalInterface
interface RunExecutor {

    /** Simulates the run locally in virtual time. */
    RunExecutor SIMULATED = simulating(run -> {});

    /**
     * Executes a run.
     *
     * @param index the run's index in the sweep
     * @param worker the index of the executing worker
     * @param progress called periodically; may throw to cancel the run
     */
    SweepRun carryOut(int index, Cell cell, long seed, int worker, ProgressListener progress);

    /** Returns the preferred number of runs for a worker to claim at once. */
    default int batchSize() {
        return 1;
    }

    /**
     * Returns an executor for a batch of runs on one worker. The worker must request them in order, but may skip some.
     */
    default RunExecutor batch(List<Integer> indexes) {
        return this;
    }

    /** Cancels runs that do not poll their progress listener. */
    default void stop() {
        // Local runs poll it.
    }

    /** Returns the executor for the runs of a plan that has been read from a directory. */
    static RunExecutor of(SweepPlan plan) {
        return Optional.ofNullable(plan.choice().experiment())
                .flatMap(Catalog::named)
                .<RunExecutor>map(ExperimentRun::new)
                .orElse(SIMULATED);
    }

    /** Returns an executor that simulates locally, and passes each run to {@code preparation} before it begins. */
    static RunExecutor simulating(Consumer<Run> preparation) {
        return (index, cell, seed, worker, progress) -> {
            Run run = Runner.prepare(cell.scenario(), seed).threads(1);
            preparation.accept(run);
            RunResult result = run.execute(progress);
            Capsule capsule = result.held() ? null : Capsule.of(run, result);
            return new SweepRun(index, cell, result, run.resolvedFaults(), capsule, worker);
        };
    }
}
