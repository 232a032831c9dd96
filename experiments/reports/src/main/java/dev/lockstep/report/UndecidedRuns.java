package dev.lockstep.report;

import dev.lockstep.page.Page;
import dev.lockstep.page.Section;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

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
        json.putAll(report().checkFields());
        json.putAll(report().fields());
    }

    /** Returns the page with the verdict, the undecided runs, the notes and the table of checks added. */
    public Page on(Page page) {
        List<Section> sections = new ArrayList<>(page.sections());
        Summary summary = new Outcome("", new Report(Report.RESULT)).with(log).summary();
        Section first = sections.get(0);
        sections.set(
                0,
                new Section(
                        first.heading(),
                        Stream.concat(summary.blocks().stream(), first.blocks().stream())
                                .toList()));
        report().section().ifPresent(checks -> sections.add(1, checks));
        return new Page(page.title(), page.subtitle(), sections);
    }

    private RunLogReport report() {
        return new RunLogReport(log);
    }
}
