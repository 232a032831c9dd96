package dev.lockstep.report;

import dev.lockstep.data.NameOrder;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.NoteCounts;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.sweep.UndecidedRun;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Aggregates the checks and notes of a search, and retains the first undecided runs. The result does not
 * depend on the order in which runs finish.
 */
public final class UndecidedRuns implements SweepSink {

    private static final int MAX_LISTED = 20;

    private static final Comparator<UndecidedRun> ORDER = Comparator.comparing(
                    (UndecidedRun run) -> run.cell().text(), NameOrder.INSTANCE)
            .thenComparing(UndecidedRun::seed);

    private final SweepSink next;
    private final List<UndecidedRun> first = new ArrayList<>();
    private final NoteCounts noteCounts = new NoteCounts();
    private final NoteReport notes = new NoteReport(noteCounts);
    private CheckSummary checks = CheckSummary.EMPTY;

    /** Creates a sink that also forwards each run to {@code next}. */
    public UndecidedRuns(SweepSink next) {
        this.next = next;
    }

    @Override
    public void ended(SweepRun run) {
        next.ended(run);
    }

    @Override
    public void completed(SweepRun run) {
        add("", run.cell(), run);
    }

    /** Returns the sink for the search in one cell of a grid. Notes and undecided runs then name that cell. */
    @Internal
    public SweepSink within(Cell outer) {
        return run -> {
            Cell inner = run.cell();
            Map<String, String> parameters = new LinkedHashMap<>(outer.parameters());
            parameters.putAll(inner.parameters());
            add(outer.text(), new Cell(outer.index(), parameters, inner.scenario(), inner.scenarioHash()), run);
        };
    }

    /** Returns whether every run was checked, and passed. */
    boolean allPassed() {
        return checks.runs().passed() == checks.runs().total();
    }

    private synchronized void add(String group, Cell cell, SweepRun run) {
        next.completed(run);
        noteCounts.add(group, cell.scenario(), run.result());
        checks = checks.plus(run.result().checks());
        if (run.result().held() && !run.result().isDecided()) {

            first.add(new UndecidedRun(cell, run.result().seed(), run.result().undecided()));
            first.sort(ORDER);
            if (first.size() > MAX_LISTED) {
                first.remove(MAX_LISTED);
            }
        }
    }

    /** Returns a command's summary with the verdict, unless a check failed, and the checks that did not pass. */
    @Internal
    public Summary summary(Summary command) {
        Summary own = checks.status() == CheckStatus.FAILED ? new Summary().checks(checks) : Summary.of(checks);
        return own.findings(UndecidedText.first(lines())).with(command).results(notes.lines());
    }

    /** Returns the outcomes of all runs so far. */
    @Internal
    public CheckSummary checks() {
        return checks;
    }

    /** Prints the outcome of each check, the undecided runs, and the verdict unless a check failed. */
    public void print(PrintStream out) {
        notes.lines().forEach(out::println);
        CheckText.lines(checks).forEach(out::println);
        lines().forEach(out::println);
        if (checks.status() != CheckStatus.FAILED) {
            out.println(CheckText.verdict(checks, "runs"));
        }
    }

    /** Adds the fields {@code checks}, {@code undecided} and {@code undecidedRuns}, in the same format as a sweep. */
    public void putInto(Map<String, ? super Object> json) {
        SweepLines.putChecks(json, checks, first);
        json.putAll(notes.fields());
    }

    /** Returns the page with the table of checks and the undecided runs added. */
    public Page on(Page page) {
        return SweepLines.withChecks(notes.on(page), checks, lines());
    }

    private List<String> lines() {
        return SweepLines.undecided(Math.toIntExact(checks.runs().undecided()), first);
    }
}
