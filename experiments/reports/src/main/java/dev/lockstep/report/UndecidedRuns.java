package dev.lockstep.report;

import dev.lockstep.page.Page;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;

/**
 * Aggregates the checks and notes of a search, and retains the first undecided runs. The result does not
 * depend on the order in which runs finish.
 */
public final class UndecidedRuns implements SweepSink {

    private final SweepSink next;
    private final RunLog log = new RunLog(List.of());

    /** Creates a sink that also forwards each run to {@code next}. */
    public UndecidedRuns(SweepSink next) {
        this.next = next;
    }

    @Override
    public void ended(SweepRun run) {
        next.ended(run);
    }

    @Override
    public synchronized void completed(SweepRun run) {
        log.within(new Cell(run.cell().index(), Map.of(), run.cell().scenario(), ""), "", next)
                .completed(run);
    }

    /** Prints the outcome of each check, the undecided runs, and the verdict unless a check failed. */
    public void print(PrintStream out) {
        new NoteReport(log.notes()).notes().forEach(out::println);
        report().details().forEach(out::println);
        report().undecided().forEach(out::println);
        if (log.checks().status() != CheckStatus.FAILED) {
            out.println(CheckText.verdict(log.checks(), "runs"));
        }
    }

    /** Adds the fields {@code checks}, {@code undecided} and {@code undecidedRuns}, in the same format as a sweep. */
    public void putInto(Map<String, ? super Object> json) {
        json.putAll(report().fields());
    }

    /** Returns the page with the table of checks and the undecided runs added. */
    public Page on(Page page) {
        return SweepLines.withChecks(new NoteReport(log.notes()).on(page), log.checks(), report().undecided());
    }

    private RunLogReport report() {
        return new RunLogReport(log);
    }
}
