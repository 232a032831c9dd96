package dev.lockstep.runner;

import dev.lockstep.report.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.sweep.Cell;
import java.util.List;

/** A study whose input has been validated. It is run once. */
public interface StudyTask {

    /**
     * What is known before the first run.
     *
     * @param name the name of the scenario or suite
     * @param setUp the first line of the output
     * @param rows the cells of the table, or the one scenario that a search changes
     * @param runs the number of runs, or 0 if that depends on their results
     */
    record Plan(String name, String setUp, List<Cell> rows, int runs) {}

    Plan plan();

    /** Executes the runs, adds each to the log, and returns the study's own part of the outcome. */
    Outcome run(RunLog log, EntryPoint entry);

    /** Makes {@link #run} return a partial outcome soon, or throw a {@code CancellationException}. Called on another thread. */
    void stop();
}
