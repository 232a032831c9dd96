package dev.lockstep.sweep;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;

/**
 * Runs that are executed ahead of grid order, such as one that discovers the metrics. The sweep reuses their results when it reaches them.
 */
final class EarlyRuns {

    private final IntFunction<SweepRun> execute;
    private final Map<Integer, FutureTask<SweepRun>> tasks = new ConcurrentHashMap<>();

    EarlyRuns(IntFunction<SweepRun> execute) {
        this.execute = execute;
    }

    /** Executes a run on the calling thread, or waits for the thread that is already executing it. */
    SweepRun runNow(int index) {
        return result(tasks.computeIfAbsent(index, this::task));
    }

    /** Adds a run that has already completed. */
    void add(SweepRun run) {
        tasks.put(run.index(), new FutureTask<>(() -> run));
    }

    /** Returns the given indexes without those of early runs. */
    List<Integer> notStarted(List<Integer> indexes) {
        return indexes.stream().filter(index -> !tasks.containsKey(index)).toList();
    }

    /** Removes and returns the run with the given index, if it is an early run. */
    Optional<SweepRun> take(int index) {
        return Optional.ofNullable(tasks.remove(index)).map(EarlyRuns::result);
    }

    private FutureTask<SweepRun> task(int index) {
        return new FutureTask<>(() -> execute.apply(index));
    }

    private static SweepRun result(FutureTask<SweepRun> task) {
        task.run();
        try {
            return task.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a run", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SweepFailedException failure) {
                throw failure;
            }
            throw new IllegalStateException("a run failed", e);
        }
    }
}
