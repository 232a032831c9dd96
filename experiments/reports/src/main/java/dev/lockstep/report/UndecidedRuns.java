package dev.lockstep.report;

import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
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

    /** Returns a command's summary with the verdict, unless a check failed, and the checks that did not pass. */
    @Internal
    public Summary summary(Summary command) {
        Summary own = checks().status() == CheckStatus.FAILED ? new Summary().checks(checks()) : Summary.of(checks());
        return own.undecided(report().undecided()).with(command).notes(new NoteReport(log.notes()).notes());
    }

    /** Returns the outcomes of all runs so far. */
    @Internal
    public CheckSummary checks() {
        return log.checks();
    }

    /** Prints the outcome of each check, the undecided runs, and the verdict unless a check failed. */
    public void print(PrintStream out) {
        new NoteReport(log.notes()).notes().forEach(out::println);
        report().details().forEach(out::println);
        report().undecided().forEach(out::println);
        if (checks().status() != CheckStatus.FAILED) {
            out.println(CheckText.verdict(checks(), "runs"));
        }
    }

    /** Adds the fields {@code checks}, {@code undecided} and {@code undecidedRuns}, in the same format as a sweep. */
    public void putInto(Map<String, ? super Object> json) {
        json.putAll(report().fields());
    }

    /** Returns the page with the table of checks and the undecided runs added. */
    public Page on(Page page) {
        return SweepLines.withChecks(new NoteReport(log.notes()).on(page), checks(), report().undecided());
    }

    private RunLogReport report() {
        return new RunLogReport(log);
    }
}
