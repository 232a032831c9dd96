package dev.lockstep.runner;

import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.store.Arguments;
import dev.lockstep.sweep.Cell;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A study whose input has been validated. It is run once. */
public interface StudyTask {

    /**
     * What is known before the first run.
     *
     * @param name the name of the scenario or suite
     * @param setUp the first line of the output
     * @param rows the cells of the table, or the one scenario that a search changes
     * @param runs the number of runs, or 0 if that depends on their results
     * @param experiment the experiment of the catalog that executes the runs, if its parameters are varied
     */
    record Plan(
            String name,
            String setUp,
            List<Cell> rows,
            int runs,
            @Nullable String experiment) {
        public Plan(String name, String setUp, List<Cell> rows, int runs) {
            this(name, setUp, rows, runs, null);
        }
    }

    Plan plan();

    /**
     * Returns the columns that {@link Outcome#table} will have for these metrics, as a table without rows; empty if only the runs
     * tell. Without names it may lack metrics, because those of the summary depend on the runs.
     *
     * @throws dev.lockstep.data.InvalidInputException if a metric is unknown; the message suggests similar names
     */
    default Optional<Frame> tableColumns(List<String> metrics) {
        return Optional.empty();
    }

    /** Returns whether the runs are measured in wall-clock time. The outcome of such a study already includes its checks and notes. */
    default boolean isRealTime() {
        return false;
    }

    /** Returns the wall-clock time after which the study ends its search. */
    default Optional<Duration> timeLimit() {
        return Optional.empty();
    }

    /** Executes the runs, adds each to the log, and returns the study's own part of the outcome. */
    Outcome run(RunLog log, EntryPoint entry);

    /** Makes {@link #run} return a partial outcome soon, or throw a {@code CancellationException}. Called on another thread. */
    void stop();

    /** Returns the command for the run with a seed, if one needs no saved scenario. */
    default Optional<Arguments> repeat(long seed) {
        return Optional.empty();
    }
}
