package dev.lockstep.report;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;
import dev.lockstep.page.Verdict;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunNote;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.scorecard.Contender;
import dev.lockstep.scorecard.Criterion;
import dev.lockstep.scorecard.Disruption;
import dev.lockstep.scorecard.ProtocolScores;
import dev.lockstep.scorecard.ProtocolScores.CurvePoint;
import dev.lockstep.scorecard.Schedule;
import dev.lockstep.scorecard.Score;
import dev.lockstep.scorecard.ScorecardPlan;
import dev.lockstep.scorecard.ScorecardResult;
import dev.lockstep.scorecard.ScorecardResult.Failure;
import dev.lockstep.scorecard.ScorecardResult.Section;
import dev.lockstep.sweep.Estimate;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A scorecard as one terminal screen, as a page with every row, and as JSON. */
@Internal
public final class ScorecardReport {

    private static final int LINE_WIDTH = 100;

    /** A scorecard causes overloads and outages in order to score them, and varies the leader's region itself. */
    private static final ImmutableSet<RunNote.Kind> INTENDED = Sets.immutableEnumSet(
            RunNote.Kind.UNSERVED, RunNote.Kind.OPEN_OUTAGE, RunNote.Kind.OVERLOAD, RunNote.Kind.FIXED_LEADER);

    private final ScorecardResult result;
    private final ScorecardPlan plan;
    private final NoteReport runNotes;

    public ScorecardReport(ScorecardResult result) {
        this.result = result;
        this.plan = result.plan();
        this.runNotes = new NoteReport(result.runNotes(), note -> !INTENDED.contains(note.kind()));
    }

    /** Returns the first line, which is known before any run. */
    public static String heading(ScorecardPlan plan) {
        return "compare   " + names(plan, " | ") + "   " + conditions(plan);
    }

    /** Returns the verdict, the failures and the trade-offs. */
    public Summary lead() {
        Summary lead = new Summary()
                .verdict(verdict())
                .findings(result.failures().stream().map(Failure::text).toList());
        if (result.checks().status() == CheckStatus.UNDECIDED) {
            lead.checks(result.checks());
        }
        conclusions().forEach(sentence -> lead.results(wrap(sentence)));
        // each experiment has its own window and leaders, so their range says nothing
        runNotes.notes().forEach(line -> lead.results(RunSummary.fit(line, Integer.MAX_VALUE)));
        return lead.results(notes().stream().map(note -> "note: " + note).toList())
                .results(unchecked());
    }

    /** Prints what follows the {@link #lead}. Together they fit one screen, so the verdict is not repeated. */
    public void print(PrintStream out) {
        out.println(summary());
        out.println(legend());
        doubts(Stream.of(Section.PERFORMANCE, Section.CONSISTENCY))
                .forEach(line -> wrap(line).forEach(out::println));

        if (result.checks().status() == CheckStatus.UNDECIDED) {
            CheckText.lines(result.checks()).forEach(out::println);
        }

        out.println("fingerprint  " + result.fingerprint());
    }

    /** Returns the trade-offs as sentences. */
    public List<String> conclusions() {
        return Stream.concat(TradeOffs.of(result).stream(), Stream.of(ColumnSettings.of(result.columns())))
                .filter(sentence -> !sentence.isEmpty())
                .toList();
    }

    /** Returns the fields of {@code --json}. */
    public Map<String, Object> toJson() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("seeds", plan.seeds().text());
        json.put("protocols", result.columns().stream().map(this::toJson).toList());
        json.put("conclusions", conclusions());
        Stream<String> ofScenarios =
                plan.contenders().stream().flatMap(contender -> contender.scenario().notes().stream());
        json.put(
                "notes", Stream.concat(notes().stream(), ofScenarios).distinct().toList());
        json.putAll(runNotes.fields());
        json.put("checks", result.checks());
        json.put("unchecked", unchecked());
        json.put("failures", result.failures().stream().map(Failure::text).toList());
        json.put("held", result.held());
        json.put("fingerprint", result.fingerprint());
        return json;
    }

    private Map<String, Object> toJson(ProtocolScores column) {
        Map<String, Object> scores = new LinkedHashMap<>();
        Map<String, String> absent = new LinkedHashMap<>();
        for (Criterion criterion : result.criteria()) {
            Score score = column.score(criterion);
            scores.computeIfAbsent(criterion.name(), name -> score.estimate());
            if (!score.isComplete()) {
                absent.put(criterion.name(), score.whyAbsent());
            }
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("protocol", column.name());
        json.put("nodes", column.contender().scenario().nodes());
        column.contender().toleratedCrashes().ifPresent(crashes -> json.put("toleratedCrashes", crashes));
        json.put("toleratedByzantine", column.contender().toleratedByzantine());
        json.put("scores", scores);
        json.put("absent", absent);
        json.put(
                "lowerBounds",
                result.criteria().stream()
                        .filter(row -> column.score(row).isLowerBound())
                        .map(Criterion::name)
                        .toList());
        json.put("curve", column.curve());
        return json;
    }

    /** Returns the page; {@code command} reproduces it. */
    public Page page(String command) {
        ScorecardCharts charts = new ScorecardCharts(result);
        Report report = new Report("Trade-offs").banner(verdict());
        report.findings(result.failures().stream().map(Failure::text).toList());
        report.findings(unchecked());
        conclusions().forEach(report::prose);
        report.charts(() -> grid(
                charts.latencyAgainstLoad("p50", CurvePoint::p50Millis),
                charts.underFaults(Criterion.SERVED, "operations served in time during each fault")));
        report.section("Scorecard")
                .table(summary())
                .prose(legend())
                .prose(doubts(Stream.of(Section.values())))
                .prose(notes());
        for (Section section : Section.values()) {
            if (!result.criteria(section).isEmpty()) {
                report.section(section.heading()).prose(method(section));
                addCharts(section, charts, report);
                TextTable table = table();
                result.criteria(section).forEach(criterion -> addRow(table, criterion));
                report.table(table);
            }
        }
        report.section("Checks").checks(result.checks()).cost(Facts.of(new Fact("fingerprint", result.fingerprint())));
        for (Contender contender : plan.contenders()) {
            report.scenario(
                    "The scenario that the runs of " + contender.name() + " derive from:", contender.scenario());
        }
        return runNotes.on(report.page("Scorecard: " + names(plan, ", "), conditions(plan), command));
    }

    private static void addCharts(Section section, ScorecardCharts charts, Report report) {
        switch (section) {
            case PERFORMANCE -> report.charts(() -> charts.latencyAgainstLoad("p99", CurvePoint::p99Millis));
            case SCALING ->
                report.charts(() -> grid(charts.scaling(Criterion.THROUGHPUT), charts.scaling(Criterion.MESSAGES)));
            case FAULTS -> report.charts(() -> charts.underFaults(Criterion.RECOVERY, "time until throughput is back"));
            case CONSISTENCY -> report.charts(charts::staleness);
            case REAL_THREADS -> {}
        }
    }

    private static List<Block> grid(List<Chart> left, List<Chart> right) {
        return Report.inGrid(Stream.<Block>concat(left.stream(), right.stream()).toList());
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>(result.notes());
        notes.addAll(DefaultCostsNote.of(plan.contenders().stream().map(Contender::scenario)));
        return notes;
    }

    private String legend() {
        return "± is the 95 % confidence interval. Faults, at " + NumberFormats.significant(plan.faultRate(), 3)
                + " op/s: mean served within "
                + DurationText.format(plan.schedule().deadline()) + ", mean time to recover";
    }

    /** Explains the unreliable intervals in some sections. */
    private List<String> doubts(Stream<Section> sections) {
        return sections.flatMap(section -> result.criteria(section).stream())
                .flatMap(row -> result.columns().stream().map(column -> column.score(row)))
                .flatMap(score -> Optional.ofNullable(score.estimate()).map(Estimate::unreliable).stream())
                .distinct()
                .map(reason -> "unreliable: " + reason.explanation())
                .toList();
    }

    private String method(Section section) {
        Schedule schedule = plan.schedule();
        return switch (section) {
            case PERFORMANCE ->
                "Values are means over the seeds ± 95 % confidence intervals. " + plan.saturatingClients()
                        + " closed-loop clients double their operations"
                        + " in flight until throughput peaks. The other rows are from "
                        + DurationText.format(schedule.steadyLength())
                        + " of the steady load, after its start-up. CPU, messages, bytes and"
                        + " fsyncs are totals over the cluster.";
            case REAL_THREADS ->
                "One short run of the steady load in this JVM. CPU and allocation are those of the replicas; the heap"
                        + " includes clients and measurements.";
            case SCALING ->
                "The same measurements with other numbers of replicas. Peak throughput is from the first seed only.";
            case FAULTS ->
                "Each fault lasts " + DurationText.format(schedule.faultLength()) + ". An operation is served if it"
                        + " succeeds within " + DurationText.format(schedule.deadline()) + " with a value that is not"
                        + " forged. Recovery is the time from the start of the fault until throughput is back at 80 %."
                        + " Faults target " + targets()
                        + ". The crash at half of each protocol's peak throughput is from the"
                        + " first seed only, and counts until the backlog has drained so far that operations stop missing the deadline.";
            case CONSISTENCY ->
                "A stale read misses a write that was acknowledged before it began; these rows are without faults. Lost"
                        + " writes are summed over the faults above, and the time to converge after healing is their"
                        + " longest.";
        };
    }

    private String targets() {
        return plan.contenders().stream()
                .map(contender ->
                        (contender.leaderRole() == null ? "an arbitrary replica" : "the " + contender.leaderRole())
                                + " of " + contender.name())
                .collect(Collectors.joining(", "));
    }

    private TextTable summary() {
        TextTable table = table();
        addRow(table, "nodes (tolerates crashed, Byz.)", ScorecardReport::cluster);
        result.criteria(Section.PERFORMANCE).forEach(criterion -> addRow(table, criterion));
        result.criteria(Section.REAL_THREADS).forEach(criterion -> addRow(table, criterion));
        int largest = Collections.max(plan.sizes());
        addRow(table, Criterion.THROUGHPUT.at(largest));
        addRow(table, Criterion.MESSAGES.at(largest));
        for (Disruption fault : Disruption.values()) {
            addPair(table, fault.label(), Criterion.SERVED.under(fault), Criterion.RECOVERY.under(fault));
        }
        addRow(table, Criterion.FORGED_READS.under(Disruption.BYZANTINE_LEADER), "  forged reads (%)");
        addRow(table, Criterion.LOADED_RECOVERY);
        addRow(table, Criterion.STALE_READS);
        addRow(table, Criterion.STALENESS_P99);
        addRow(table, Criterion.LOST_WRITES);
        addRow(table, Criterion.CONVERGENCE);
        return table;
    }

    private static String cluster(ProtocolScores column) {
        Contender contender = column.contender();
        OptionalInt crashes = contender.toleratedCrashes();
        return contender.scenario().nodes() + " (" + (crashes.isPresent() ? String.valueOf(crashes.getAsInt()) : "?")
                + ", " + contender.toleratedByzantine() + ")";
    }

    private TextTable table() {
        TextTable table = new TextTable().text("");
        result.columns().forEach(column -> table.figures(column.name()));
        return table;
    }

    private void addRow(TextTable table, Criterion criterion) {
        addRow(table, criterion, criterion.title());
    }

    private void addRow(TextTable table, Criterion criterion, String label) {
        addRow(table, label, column -> ScoreText.of(column.score(criterion)));
    }

    private void addPair(TextTable table, String label, Criterion first, Criterion second) {
        addRow(
                table,
                label,
                column -> Stream.of(first, second)
                        .map(criterion -> ScoreText.meanOnly(column.score(criterion)))
                        .distinct()
                        .collect(Collectors.joining(", ")));
    }

    private void addRow(TextTable table, String label, Function<ProtocolScores, String> cell) {
        table.row(Stream.concat(Stream.of(label), result.columns().stream().map(cell))
                .toArray(String[]::new));
    }

    private Verdict verdict() {
        if (!result.held() && result.checks().status() != CheckStatus.FAILED) {
            return Verdicts.failed("on real threads");
        }
        return Verdicts.of(result.checks(), "runs");
    }

    /** Lists the properties that the verdict does not cover because a protocol does not claim them. */
    private List<String> unchecked() {
        List<String> parts = new ArrayList<>();
        String weak = names(contender -> !contender.isLinearizable());
        String trusting = names(contender -> contender.toleratedByzantine() == 0);
        if (!weak.isEmpty()) {
            parts.add("linearizability of " + weak);
        }
        if (!trusting.isEmpty()) {
            parts.add("Byzantine runs of " + trusting);
        }
        return parts.isEmpty() ? List.of() : List.of("not claimed, so not checked: " + String.join("; ", parts));
    }

    private String names(Predicate<Contender> condition) {
        return plan.contenders().stream().filter(condition).map(Contender::name).collect(Collectors.joining(", "));
    }

    private static String names(ScorecardPlan plan, String separator) {
        return plan.contenders().stream().map(Contender::name).collect(Collectors.joining(separator));
    }

    private static String conditions(ScorecardPlan plan) {
        return ReportNumbers.counted(plan.contenders().get(0).scenario().clients(), "client") + ", "
                + NumberFormats.significant(plan.rate(), 3) + " op/s, "
                + NumberFormats.significant(100 * plan.load().operations().readShare(), 3) + " % reads, seeds "
                + plan.seeds();
    }

    private static List<String> wrap(String sentence) {
        List<String> lines = new ArrayList<>();
        String rest = sentence;
        for (int end = rest.lastIndexOf(' ', LINE_WIDTH);
                rest.length() > LINE_WIDTH && end > 0;
                end = rest.lastIndexOf(' ', LINE_WIDTH)) {
            lines.add(rest.substring(0, end));
            rest = rest.substring(end + 1);
        }
        lines.add(rest);
        return lines;
    }
}
