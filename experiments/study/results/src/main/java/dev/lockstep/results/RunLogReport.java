package dev.lockstep.results;

import dev.lockstep.page.Banner;
import dev.lockstep.page.Block;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Section;
import dev.lockstep.page.TextWriter;
import dev.lockstep.protocol.Metric;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.FailedRun;
import dev.lockstep.sweep.UndecidedRun;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reports what a {@link RunLog} has collected, in every format. A new property of all results is added here. */
public final class RunLogReport {

    private final RunLog log;
    private final CheckSummary checks;
    private final NoteReport notes;

    public RunLogReport(RunLog log) {
        this.log = log;
        this.checks = log.checks();
        this.notes = new NoteReport(log.notes(), log::nameOf);
    }

    /** Returns the verdict of the checks, or empty if no run counts. */
    public Optional<Banner> verdict() {
        return checks.runs().total() == 0
                ? Optional.empty()
                : Optional.of(Verdicts.of(checks, log.undecidedProbes() == 0 ? "runs" : "runs that count"));
    }

    /** Adds everything but the verdict and the violations. Undecided checks that those lines do not name are added. */
    public void addTo(Summary summary, List<String> undecided) {
        summary.undecided(undecided);
        // a violation ends its run, and leaves other checks open; the details list them
        if (checks.status() != CheckStatus.FAILED) {
            List<CheckSummary.Total> unnamed = checks.checks().stream()
                    .filter(check -> undecided.stream().noneMatch(line -> line.contains(check.name())))
                    .toList();
            summary.undecided(
                    TextWriter.lines(checks(new CheckSummary(checks.runs(), unnamed), CheckStatus.UNDECIDED)));
            addNotRun(summary);
        }
        log.whyUnsaved().ifPresent(reason -> summary.findings(List.of("no capsule: " + reason)));
        summary.thresholds(log.thresholds()).notesOf(notes::notes);
    }

    /** Names the checks that did not run, except the {@link IdleChecks}. All are named if they explain why nothing was checked in a run. */
    private void addNotRun(Summary summary) {
        List<CheckSummary.Total> named = checks.checks().stream()
                .filter(check -> checks.runs().notRun() > 0 || !IdleChecks.includes(check))
                .toList();
        summary.answer(checks(new CheckSummary(checks.runs(), named), CheckStatus.NOT_RUN));
    }

    /** Lists the enabled checks that have a status in some run, with a line for each reason. */
    public static Facts checks(CheckSummary summary, CheckStatus status) {
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        for (CheckSummary.Total check : summary.checks()) {
            CheckSummary.Counts runs = check.runs();
            if (runs.with(status) > 0
                    && !(status == CheckStatus.NOT_RUN && check.kind() == CheckResult.Kind.NOT_ENABLED)) {

                // the reason is that of the worst status, and a failure has its violation instead
                boolean isWorst = status == runs.status();
                boolean hasReason = isWorst
                        && status != CheckStatus.FAILED
                        && !check.reason().isEmpty();
                // a check may apply to some runs only, and a fraction would read as if it had failed in the others
                boolean isClean = isWorst && (status == CheckStatus.PASSED || status == CheckStatus.NOT_RUN);
                long total = summary.runs().total();
                // a run that does not list a check has not run it either
                long count = runs.with(status) + (status == CheckStatus.NOT_RUN ? total - runs.total() : 0);
                String extent = isClean ? "" : ReportNumbers.coverage(count, total);
                byReason.computeIfAbsent(hasReason ? ": " + check.reason() : "", unseen -> new ArrayList<>())
                        .add(check.name() + extent);
            }
        }
        List<Fact> facts = new ArrayList<>();
        byReason.forEach((reason, names) -> facts.add(new Fact(status.text(), String.join(", ", names) + reason)));
        return new Facts(facts);
    }

    /** Returns the marks of a row whose runs have notes, such as {@code overload}; empty if it has none. */
    public String marks(Cell row) {
        return notes.marks(RunLog.key(row));
    }

    /** Like {@link #marks}, but names them all, for a {@link Frame}. */
    public String caveat(Cell row) {
        return notes.caveat(RunLog.key(row));
    }

    /** Returns the caveat of a row in a table of these metrics. */
    public String caveat(Cell row, List<Metric> metrics) {
        return notes.caveat(
                RunLog.key(row),
                ShownMetrics.of(metrics.stream().map(Metric::name).toList()));
    }

    /** Lists the failed runs that were retained, and counts the rest. */
    public List<String> violations() {
        List<String> lines = new ArrayList<>();
        for (FailedRun run : log.failed()) {
            lines.add(log.name(run.cell(), run.seed()) + ": " + run.violation().text());
        }
        if (checks.runs().failed() > lines.size()) {
            lines.add("and " + ReportNumbers.counted(checks.runs().failed() - lines.size(), "more failed run"));
        }
        return lines;
    }

    /** Lists the undecided checks of the runs that were retained, and counts the rest. */
    public List<String> undecided() {
        UndecidedText.Summary summary = new UndecidedText.Summary();
        log.undecided().forEach(run -> summary.add(log.name(run.cell(), run.seed()), run.checks()));
        long omitted = checks.hasUndecidedCheck()
                ? checks.runs().undecided() - log.undecided().size()
                : 0;
        return summary.lines(omitted, "run");
    }

    /** Returns the conditions of the measurement and the outcome of each check. */
    public List<String> details() {
        List<String> lines = new ArrayList<>(TextWriter.lines(conditions()));
        lines.addAll(CheckText.lines(checks));
        return lines;
    }

    /** Returns the {@link #details} for a page, if there are any. */
    public Optional<Section> section() {
        List<Block> blocks = new ArrayList<>(List.of(Verdicts.table(checks)));
        if (!conditions().items().isEmpty()) {
            blocks.add(conditions());
        }
        return verdict().map(verdict -> new Section(Report.CHECKS, blocks));
    }

    private Facts conditions() {
        List<Fact> facts = new ArrayList<>(notes.facts());
        if (log.stoppedProbes() > 0) {
            String runs = ReportNumbers.counted(log.stoppedProbes(), "run");
            facts.add(new Fact("stopped", runs + " that could no longer meet the bounds, checked only until then"));
        }
        if (log.undecidedProbes() > 0) {
            facts.add(new Fact(
                    "not counted",
                    ReportNumbers.counted(log.undecidedProbes(), "run")
                            + " that the search rejected, whose checks decided nothing"));
        }
        return new Facts(facts);
    }

    /** Returns the JSON fields of every result, except the {@link #checkFields}. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = notes.fields();
        if (log.stoppedProbes() > 0) {
            fields.put("stoppedRuns", log.stoppedProbes());
        }
        return fields;
    }

    /** Returns {@code checks}, {@code failed} (the first failed runs), {@code undecided} (a number of runs) and {@code undecidedRuns} (the first of them). */
    public Map<String, Object> checkFields() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("checks", checks);
        json.put(
                "failed",
                log.failed().stream()
                        .map(run ->
                                new Failure(run.cell().index(), run.cell().parameters(), run.seed(), run.violation()))
                        .toList());
        json.put("undecided", checks.runs().undecided());
        json.put(
                "undecidedRuns",
                log.undecided().stream().map(RunLogReport::toJson).toList());

        return json;
    }

    private record Failure(int cell, Map<String, String> parameters, long seed, Violation violation) {}

    private static Map<String, Object> toJson(UndecidedRun run) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("cell", run.cell().index());
        json.put("parameters", run.cell().parameters());
        json.put("seed", run.seed());
        json.put("checks", run.checks());
        return json;
    }
}
