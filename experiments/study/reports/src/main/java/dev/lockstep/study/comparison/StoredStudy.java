package dev.lockstep.study.comparison;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.comparison.Caveat;
import dev.lockstep.comparison.Difference;
import dev.lockstep.comparison.StoredComparison;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Tone;
import dev.lockstep.results.DeadlineText;
import dev.lockstep.results.Frame;
import dev.lockstep.results.NoteReport;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Report;
import dev.lockstep.results.Verdicts;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.study.Frames;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.SweepMetrics;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The comparison of two stored sweeps.
 *
 * @param requested the metrics to show; empty for the defaults
 * @param smallest the smallest relative difference that is a finding
 */
@Internal
public record StoredStudy(StoredComparison stored, List<String> requested, double smallest) {

    private static final int MAX_LISTED = 20;

    private record Row(Map<String, String> cell, String arm) {}

    public Outcome outcome(NoteReport notes) {
        MetricRegistry metrics = stored.metrics();
        ArmComparison comparison =
                stored.compare(SweepMetrics.compared(requested, stored.measures(), metrics, stored.protocols()));
        List<String> compared = comparison.differences().stream()
                .map(Difference::measure)
                .distinct()
                .toList();
        // a selected metric that could not be compared has a warning instead of a column
        List<String> selected = requested.isEmpty()
                ? SweepMetrics.leading(stored.protocols(), stored.measures())
                : metrics.resolve(requested);
        List<String> columns = selected.stream().filter(compared::contains).toList();
        List<String> shown = metrics.withReach(columns.isEmpty() ? compared : columns, compared);
        List<String> warned = Stream.of(requested, SweepMetrics.warnedAbout(selected, stored.protocols()), shown)
                .flatMap(List::stream)
                .toList();

        DifferenceTables differences = new DifferenceTables(comparison, metrics, ArmGrid.ARM, smallest);
        Outcome outcome = new Outcome(differences.title())
                .tabulated(names -> means(names.isEmpty() ? shown : names, differences));
        outcome.answer("cells", means(shown, differences)).chartEach();
        differences.addTo(outcome, shown, stored.compare(warned).warnings());
        outcome.summary()
                .setUp(String.join(" | ", comparison.arms()) + ": " + NumberFormats.counted(stored.pairs(), "pair")
                        + " of stored runs")
                .notes(stored.notes())
                .showing(shown)
                .deadline(deadline())
                .notesOf(notes::notes);
        outcome.details().section(Report.RESULT).add(new Facts(notes.facts()));
        addVerdicts(outcome);
        return outcome.revisions(stored.revisions())
                .fields(ImmutableMap.of(
                        "pairs",
                        stored.pairs(),
                        "checks",
                        stored.checks(),
                        "failed",
                        failed(),
                        "undecided",
                        stored.undecided()))
                .fields(notes.fields());
    }

    /** Returns the means over the pairs, for each cell and arm. */
    private Frame means(List<String> names, DifferenceTables differences) {
        ArmComparison comparison = stored.compare(names);
        Map<Row, Map<String, Estimate>> rows = new LinkedHashMap<>();
        for (Difference one : comparison.differences()) {
            rows.computeIfAbsent(new Row(one.cell(), comparison.first()), row -> new HashMap<>())
                    .put(one.measure(), one.firstEstimate());
            rows.computeIfAbsent(new Row(one.cell(), one.arm()), row -> new HashMap<>())
                    .put(one.measure(), one.otherEstimate());
        }
        for (Caveat caveat : comparison.caveats()) {
            if (caveat.kind() == Caveat.Kind.MISSING_VALUES) {
                Stream.of(comparison.first(), caveat.arm())
                        .forEach(arm -> rows.putIfAbsent(new Row(caveat.cell(), arm), Map.of()));
            }
        }
        List<String> axes = Lists.transform(comparison.axes(), Axis::path);
        return Frame.rowsOf(rows.entrySet())
                .labels(
                        axes,
                        row -> Lists.transform(axes, axis -> row.getKey().cell.getOrDefault(axis, "")))
                .label(ArmGrid.ARM, row -> row.getKey().arm)
                .numbers(
                        Frames.metrics(stored.metrics(), names),
                        (row, metric) -> new Frame.Remarked(
                                row.getValue().get(metric.name()),
                                differences.remark(metric.name(), row.getKey().arm, row.getKey().cell)))
                .build();
    }

    private List<?> failed() {
        return stored.failedRuns().stream()
                .limit(MAX_LISTED)
                .map(run -> ImmutableMap.of("parameters", run.parameters(), "seed", run.seed()))
                .toList();
    }

    private void addVerdicts(Outcome outcome) {
        if (stored.isAcrossRevisions()) {
            String both = "the sweeps are of " + RuntimeRevision.text(stored.revisions());
            outcome.summary()
                    .verdict(
                            stored.hasSameRuns()
                                    ? new Banner(Tone.PLAIN, both + ", but their runs are the same")
                                    : new Banner(Tone.WARNING, both + ", so a difference may be the simulator's"));
        }
        Verdict verdict = stored.verdict();
        outcome.judged(verdict);
        if (!stored.held()) {
            outcome.summary().verdict(new Banner(Tone.BAD, "A CHECK FAILED in the stored runs"));
        } else if (!stored.isComplete()) {
            outcome.undecided("no check failed, but UNDECIDED: a stored sweep is not complete");
        } else if (stored.undecided() > 0) {
            outcome.summary()
                    .verdict(
                            new Banner(Tone.WARNING, "no check failed, but UNDECIDED: some checks in the stored runs"));
        } else if (verdict.status() != CheckStatus.PASSED) {
            outcome.summary().verdict(Verdicts.of(stored.checks(), "stored runs"));
        } else {
            outcome.passed("no check failed in the stored runs");
        }
    }

    /** A stored sweep has the deadline as a metric. */
    private String deadline() {
        return !stored.measures().contains(Availability.DEADLINE)
                ? ""
                : DeadlineText.of(stored.compare(List.of(Availability.DEADLINE)).differences().stream()
                        .flatMap(one -> Stream.of(one.first(), one.other()))
                        .map(seconds -> Duration.ofNanos(Math.round(seconds * 1e9)))
                        .distinct()
                        .sorted()
                        .toList());
    }
}
