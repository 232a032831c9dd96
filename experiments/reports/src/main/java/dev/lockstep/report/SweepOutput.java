package dev.lockstep.report;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.sweep.CellColumns;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.nio.file.Path;

/** The output of a command that runs a sweep. It is notified of each run. */
@Internal
public interface SweepOutput extends SweepSink {

    /** Prints a description of the planned runs. */
    void printHeading(PrintStream out);

    /** Returns the main results, which follow the verdict of the checks, and any verdict that precedes it. */
    Summary summary(SweepResult result, double wallSeconds);

    /**
     * Prints the result.
     *
     * @param wallSeconds the elapsed wall-clock time of the sweep
     */
    void print(PrintStream out, SweepResult result, double wallSeconds);

    /**
     * Returns the result as a page.
     *
     * @param thresholds the thresholds that the runs were checked against
     * @param wallSeconds the elapsed wall-clock time of the sweep
     * @param command the command that reproduces the result
     */
    Page page(SweepResult result, Thresholds thresholds, double wallSeconds, String command);

    /** Returns the result without the failures that do not count towards the verdict. */
    default SweepResult counted(SweepResult result) {
        return result;
    }

    /** Returns the result without the failures that are reported, but do not fail the command. */
    default SweepResult forExitCode(SweepResult result) {
        return result;
    }

    /** Returns whether the result is acceptable, apart from checks and thresholds. */
    default boolean isGood() {
        return true;
    }

    /** Returns extra columns for the rows of the cells. Called after all runs have ended. */
    default CellColumns columns() {
        return CellColumns.NONE;
    }

    /** Called when all files of the sweep have been saved in a directory. */
    default void saved(Path directory) {
        // most outputs have nothing to add
    }

    /**
     * Writes any files specific to this output. Called after the result has been printed.
     *
     * @param stream the stream on which to print the file names
     */
    default void write(SweepResult result, PrintStream stream) {
        // most outputs write no files
    }

    /** Returns the result as a JSON-serializable value. */
    Object toJson(SweepResult result, double wallSeconds);
}
