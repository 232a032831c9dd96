package dev.lockstep.report;

import dev.lockstep.bench.CaseComparison;
import dev.lockstep.bench.Change;
import dev.lockstep.bench.MetricNote;
import dev.lockstep.bench.SuiteChanges;
import dev.lockstep.comparison.Difference;
import dev.lockstep.comparison.Numbers;
import dev.lockstep.cost.CostComparison;
import dev.lockstep.cost.CostDifference;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Cell;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.TextWriter;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.protocol.LowerBound;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The report that compares benchmark cases with a saved baseline. */
public final class BaselineReport {

    private final List<CaseComparison> cases;
    private final List<String> realCases;
    private final String version;
    private final List<Fact> changes = new ArrayList<>();
    private final @Nullable CostComparison costs;

    /**
     * Creates a report.
     *
     * @param version the version that wrote the baseline
     * @param costs the simulator's CPU cost compared with the baseline; null if it was not measured
     */
    public BaselineReport(List<CaseComparison> cases, String version, @Nullable CostComparison costs) {
        this(cases, List.of(), version, costs);
    }

    /** Creates a report in which the named cases ran on real threads or processes. */
    @Internal
    public BaselineReport(
            List<CaseComparison> cases, List<String> realCases, String version, @Nullable CostComparison costs) {
        this.cases = List.copyOf(cases);
        this.realCases = List.copyOf(realCases);
        this.version = version;
        this.costs = costs;
    }

    /** Names the changed defaults and cases, and returns this report. */
    @Internal
    public BaselineReport with(SuiteChanges suite) {
        changes.addAll(SuiteChangeFacts.of(suite));
        return this;
    }

    /** Names the runtime revisions of both sides if they differ, and returns this report. */
    @Internal
    public BaselineReport acrossRevisions(List<Integer> before, List<Integer> now) {
        if (!before.equals(now)) {
            changes.add(new Fact(
                    "runtime",
                    Origin.revision(before).text() + " in the baseline, "
                            + Origin.revision(now).text() + " now, so a change may come from the upgrade of Lockstep"));
        }
        return this;
    }

    /** Returns the verdict, the cases that regressed, and what was not compared. */
    @Internal
    public Summary lead() {
        return new Summary()
                .verdict(new Verdict(tone(), summary()))
                .findings(cases.stream()
                        .filter(CaseComparison::isRegression)
                        .map(one -> "regressed    " + one.name())
                        .toList())
                .results(TextWriter.lines(notes()));
    }

    /** Prints a row for each case and for each metric that changed. */
    public void print(PrintStream out) {
        content().print(out);
    }

    private Tone tone() {
        return isRegression() ? Tone.BAD : isInconclusive() ? Tone.WARNING : Tone.GOOD;
    }

    Report content() {
        Report report = new Report(Report.RESULT).banner(new Verdict(tone(), outcome()));
        report.table(table()).table(costs()).gap().add(notes()).prose(summary()).section("Changes");
        for (CaseComparison one : cases) {
            List<Difference> differences = one.changes().stream()
                    .map(Change::difference)
                    .filter(difference -> lowerBounds(one, difference) == null)
                    .toList();
            report.charts(() -> ArmCharts.forest(
                    one.name(),
                    differences,
                    Difference::measure,
                    difference -> "change, with its 95 % confidence interval"));
        }
        return report;
    }

    /** Returns the version that wrote the baseline. */
    String version() {
        return version;
    }

    /** Returns a row for each case and for each metric that changed. */
    private TextTable table() {
        TextTable table = new TextTable()
                .text("case", "behaviour", "metric")
                .figures("baseline", "current", "change")
                .text("");
        for (CaseComparison one : cases) {
            table.row(row(one.name(), behaviour(one), "", "", "", "", remark(one)));
            one.changes().forEach(change -> table.row(changeRow(one, change)));
            one.notes().stream()
                    .filter(note -> note.losesValues() || note.kind() == MetricNote.Kind.PARTIAL)
                    .forEach(note -> table.row(noteRow(one, note)));
        }
        return table;
    }

    /** The size and the direction of a change are unknown if a side is a lower bound. */
    private static Cell[] changeRow(CaseComparison one, Change change) {
        Difference difference = change.difference();
        MetricNote bounds = lowerBounds(one, difference);
        return row(
                "",
                "",
                difference.measure(),
                ReportNumbers.of(LowerBound.when(bounds != null && bounds.before() < one.seeds(), difference.first())),
                ReportNumbers.of(LowerBound.when(bounds != null && bounds.now() < one.seeds(), difference.other())),
                bounds == null ? relative(difference) : "",
                remark(one, change));
    }

    private static @Nullable MetricNote lowerBounds(CaseComparison one, Difference difference) {
        return one.notes().stream()
                .filter(note -> note.kind() == MetricNote.Kind.LOWER_BOUND
                        && note.measure().equals(difference.measure()))
                .findFirst()
                .orElse(null);
    }

    private static Cell[] noteRow(CaseComparison one, MetricNote note) {
        if (note.kind() == MetricNote.Kind.LOWER_BOUND) {
            return row(
                    "", "", note.measure(), note.before() + " exact", note.now() + " exact", "", "WORSE: lower bound");
        }
        return row(
                "",
                "",
                note.measure(),
                coverage(note.before(), one),
                coverage(note.now(), one),
                "",
                note.losesValues() ? "WORSE: missing" : "");
    }

    private static String coverage(int seeds, CaseComparison one) {
        return seeds == 0 ? "absent" : seeds + " of " + one.seeds() + " seeds";
    }

    private static String remark(CaseComparison one) {
        if (one.newlyFailed() > 0) {
            return "A CHECK FAILS NOW";
        }
        return one.missingRuns() > 0 ? "WORSE: runs are missing" : "";
    }

    private static String remark(CaseComparison one, Change change) {
        String name = change.difference().measure();
        if (noted(List.of(one), MetricNote.Kind.UNKNOWN_DIRECTION).contains(name)) {
            return "WORSE? direction unknown";
        }
        if (noted(List.of(one), MetricNote.Kind.INCONCLUSIVE).contains(name)
                || noted(List.of(one), MetricNote.Kind.INTERFERENCE).contains(name)) {
            return "inconclusive";
        }
        return change.isWorse() ? "WORSE" : "";
    }

    private static List<String> noted(List<CaseComparison> cases, MetricNote.Kind kind) {
        return cases.stream()
                .flatMap(one -> one.notes().stream())
                .filter(note -> note.kind() == kind)
                .map(MetricNote::measure)
                .distinct()
                .toList();
    }

    private void addNote(List<Fact> notes, MetricNote.Kind kind, String label, String text) {
        List<String> names = noted(cases, kind);
        if (!names.isEmpty()) {
            notes.add(new Fact(label, text + ": " + String.join(", ", names)));
        }
    }

    /** Returns a row whose last cell, the remark, is highlighted as bad. */
    private static Cell[] row(String... texts) {
        Cell[] cells = Stream.of(texts).map(Cell::of).toArray(Cell[]::new);
        cells[texts.length - 1] = new Cell(texts[texts.length - 1], Tone.BAD);
        return cells;
    }

    /** Returns a summary of how many cases are unchanged and how many regressed. */
    private String summary() {
        long same = cases.stream()
                .filter(one -> one.seeds() > 0 && one.same() == one.seeds())
                .count();
        int simulated = cases.size() - realCases.size();
        return simulated == 0 && !cases.isEmpty()
                ? outcome()
                : same + " of " + simulated + " cases have unchanged fingerprints; " + outcome();
    }

    private Facts notes() {
        List<Fact> notes = new ArrayList<>(changes);
        if (costs != null && costs.impossible() != null) {
            notes.add(new Fact("costs", "not compared: " + costs.impossible()));
        } else if (costs != null) {
            notes.add(new Fact(
                    "costs",
                    "CPU time relative to a fixed calibration workload, which now takes "
                            + ReportNumbers.hundredths(costs.machine())
                            + " times as long as when the baseline was measured;\n"
                            + "median over JVMs, bootstrap confidence interval;"
                            + " p: exact Mann-Whitney test, Bonferroni-corrected"));
        }
        if (!realCases.isEmpty()) {
            notes.add(new Fact(
                    "real",
                    "throughput, median latency and the main resources are WORSE only beyond their noise;\n"
                            + "the other metrics, such as tail latency and availability, are not compared"));
        }
        addNote(
                notes,
                MetricNote.Kind.INTERFERENCE,
                "busy",
                "other processes interfered with the baseline or with these runs; repeat on an idle machine");
        addNote(notes, MetricNote.Kind.NEW, "new", "not in the baseline, so not compared");
        addNote(
                notes,
                MetricNote.Kind.REDEFINED,
                "redefined",
                "compared only as wholeRun.NAME, where that exists, until the baseline is saved again");
        addNote(
                notes,
                MetricNote.Kind.LOWER_BOUND,
                "bounds",
                "a run ended before the wait that these measure, so their change is unknown");
        addNote(
                notes,
                MetricNote.Kind.UNKNOWN_DIRECTION,
                "unknown",
                "any change counts as worse until Protocol.metrics() gives a direction");
        notes.add(new Fact("baseline", "saved by lockstep " + version));
        return new Facts(notes);
    }

    /** Returns whether a case or the CPU cost per event regressed. */
    private boolean isRegression() {
        return hasHigherCosts() || cases.stream().anyMatch(CaseComparison::isRegression);
    }

    /** Returns whether a metric is worse on average, but not significantly, or could not be measured reliably. */
    @Internal
    public boolean isInconclusive() {
        return !noted(cases, MetricNote.Kind.INCONCLUSIVE).isEmpty() || hasInterference() || hasUnratedMetrics();
    }

    /** Returns whether a redefinition or a lower bound could hide a regression in a case whose runs have changed. */
    private boolean hasUnratedMetrics() {
        return cases.stream()
                .filter(one -> one.same() < one.seeds())
                .anyMatch(one -> one.notes().stream()
                        .anyMatch(note -> note.kind() == MetricNote.Kind.REDEFINED
                                || (note.kind() == MetricNote.Kind.LOWER_BOUND && note.now() < one.seeds())));
    }

    private boolean hasInterference() {
        return !noted(cases, MetricNote.Kind.INTERFERENCE).isEmpty();
    }

    /** Returns the text of the verdict. */
    private String outcome() {
        long worse = cases.stream().filter(CaseComparison::isRegression).count();
        List<String> open = noted(cases, MetricNote.Kind.INCONCLUSIVE);
        String none = open.isEmpty()
                ? "no case is worse"
                : "no significant regression, but INCONCLUSIVE without more seeds: " + String.join(", ", open);
        return (worse == 0 ? none : "WORSE in " + worse + " of " + cases.size() + " cases")
                + (worse == 0 && hasUnratedMetrics() ? "; INCONCLUSIVE for redefined metrics and lower bounds" : "")
                + (hasInterference() ? "; timings are INCONCLUSIVE, because other processes interfered" : "")
                + (hasHigherCosts() ? "; EVENTS COST MORE" : "");
    }

    private boolean hasHigherCosts() {
        return costs != null && costs.isRegression();
    }

    /** Returns the CPU time per event compared with the baseline, or an empty table if it was not compared. */
    private TextTable costs() {
        if (costs == null || costs.impossible() != null) {
            return new TextTable();
        }
        TextTable table = new TextTable()
                .text("CPU time per event")
                .figures("baseline", "current", "ratio", "95 % CI", "p")
                .text("");
        for (CostDifference one : costs.protocols()) {
            table.row(row(
                    one.protocol(),
                    ReportNumbers.thousandths(one.before()),
                    ReportNumbers.thousandths(one.now()),
                    ReportNumbers.thousandths(one.ratio().ratio()),
                    ReportNumbers.thousandths(one.ratio().low()) + " to "
                            + ReportNumbers.thousandths(one.ratio().high()),
                    Numbers.probability(one.probability()),
                    one.isSlower() ? "SLOWER" : ""));
        }
        return table;
    }

    private String behaviour(CaseComparison one) {
        if (one.seeds() == 0) {
            return "not run";
        } else if (realCases.contains(one.name())) {
            return "real";
        }
        return one.same() == one.seeds()
                ? "unchanged"
                : "changed with " + (one.seeds() - one.same()) + " of " + one.seeds() + " seeds";
    }

    private static String relative(Difference difference) {
        Double relative = difference.relative();
        Double halfWidth = difference.difference().halfWidth();
        if (relative == null) {
            return "";
        }
        String mean = String.format(Locale.ROOT, "%+.1f", 100 * relative);
        return halfWidth == null
                ? mean + " %"
                : mean + String.format(Locale.ROOT, " ± %.1f %%", 100 * halfWidth / Math.abs(difference.first()));
    }
}
