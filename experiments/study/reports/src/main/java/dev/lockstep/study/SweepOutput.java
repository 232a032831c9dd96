package dev.lockstep.study;

import dev.lockstep.node.Internal;
import dev.lockstep.report.setup.SetUpText;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.sweep.CellColumns;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.threshold.RunThreshold;
import java.util.List;
import java.util.Optional;

/** What a study makes of a grid of runs. It is notified of each run. */
@Internal
public interface SweepOutput extends SweepSink {

    /** Declares that the runs are the trials of one scenario, before the first. */
    default void declareTrials() {}

    /** Returns the first line of the output. */
    default String setUp(SweepPlan plan) {
        return SetUpText.of(plan);
    }

    /**
     * Returns the study's own verdicts, tables and JSON.
     *
     * @param wallSeconds the elapsed wall-clock time of the sweep
     * @param log has all runs, for the marks of rows
     */
    Outcome outcome(SweepResult result, double wallSeconds, RunLog log);

    /** Returns the thresholds of the run that completed last, if the output has its own in addition to the sweep's. */
    default Optional<List<RunThreshold>> thresholdsOf(SweepRun run) {
        return Optional.empty();
    }

    /** Returns the metrics whose range over equally good fits is reported. */
    default List<String> metrics(SweepResult result) {
        return List.of();
    }

    /** Returns the metrics that the user has requested; empty for the defaults. */
    default List<String> measures() {
        return List.of();
    }

    /** Returns extra columns for the rows of the cells. Called after all runs have ended. */
    default CellColumns columns() {
        return CellColumns.NONE;
    }
}
