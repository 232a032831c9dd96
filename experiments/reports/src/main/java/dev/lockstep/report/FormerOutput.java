package dev.lockstep.report;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;

/** A sweep output that still assembles each format separately. */
@Internal
public interface FormerOutput extends SweepOutput {

    void printHeading(PrintStream out);

    Summary summary(SweepResult result, double wallSeconds);

    void print(PrintStream out, SweepResult result, double wallSeconds);

    Page page(SweepResult result, Thresholds thresholds, double wallSeconds, String command);

    Object toJson(SweepResult result, double wallSeconds);

    default boolean isGood() {
        return true;
    }

    @Override
    default String setUp(SweepPlan plan) {
        return String.join("\n", Summary.linesOf(this::printHeading));
    }

    @Override
    default Outcome outcome(SweepResult result, double wallSeconds, RunLog log) {
        return Outcome.former(
                        summary(result, wallSeconds),
                        out -> print(out, result, wallSeconds),
                        command -> page(result, log.thresholds(), wallSeconds, command))
                .json(() -> toJson(result, wallSeconds));
    }
}
