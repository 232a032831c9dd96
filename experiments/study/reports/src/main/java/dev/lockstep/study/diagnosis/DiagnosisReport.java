package dev.lockstep.study.diagnosis;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.bottleneck.Diagnosis;
import dev.lockstep.bottleneck.Effect;
import dev.lockstep.bottleneck.Finding;
import dev.lockstep.bottleneck.Tried;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Tone;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.RunLogReport;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.study.Frames;
import dev.lockstep.study.GoalText;
import dev.lockstep.sweep.CellResult;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.RunFigures;
import dev.lockstep.tuning.Hints;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The outcome of a diagnosis: a table of the changes that were tried, the limit that they show, and the evidence. */
@Internal
public final class DiagnosisReport {

    private static final Metric GAIN = Metric.number(
            "gain", "How much better the goal is than in the unchanged scenario, as a fraction of its mean there.");

    /** A row of the table. The unchanged scenario has no proposal, and a rejected proposal has no arm. */
    private record Change(@Nullable Tried tried, Optional<CellResult> arm) {

        String text() {
            return tried == null ? GoalText.UNCHANGED : tried.proposal().text();
        }

        String title() {
            return (tried != null && tried.proposal().isWhatIf() ? "what if: " : "") + text();
        }

        @Nullable
        Estimate gain() {
            return tried == null ? null : tried.gain();
        }

        String effect() {
            return tried == null
                    ? ""
                    : switch (tried.effect()) {
                        case HELPED -> "helped";
                        case NOTHING -> tried.isUncertain() ? "too few seeds" : "no effect shown";
                        case WORSE -> tried.reason().isEmpty() ? "made it worse" : tried.reason();
                        case REFUSED -> "rejected: " + tried.reason();
                        case NOT_COMPARED -> "could not be compared";
                    };
        }
    }

    private final Diagnosis diagnosis;
    private final List<Change> changes = new ArrayList<>();
    private final RunValues values;
    private final RunLog log;
    private final RunLogReport notes;
    private final String goalMetric;

    /** The metrics that the user measures besides the goal. */
    private final List<String> measured;

    /** Creates a report from the arms of the comparison, of which the first is the unchanged scenario, and the values of their runs. */
    public DiagnosisReport(Diagnosis diagnosis, List<CellResult> arms, RunValues values, RunLog log) {
        this.diagnosis = diagnosis;
        this.values = values;
        this.log = log;
        this.notes = new RunLogReport(log);
        this.goalMetric = Objects.requireNonNull(diagnosis.goal().measure()).figure();
        this.measured = diagnosis.goal().otherMetrics(diagnosis.scenario());
        changes.add(new Change(null, arms.stream().findFirst()));
        for (Tried tried : diagnosis.tried()) {
            changes.add(new Change(
                    tried,
                    arms.stream()
                            .filter(arm -> arm.cell()
                                    .parameters()
                                    .containsValue(tried.proposal().text()))
                            .findFirst()));
        }
    }

    /** Returns the outcome, whose details end with the cost of the runs. */
    public Outcome outcome(Hints hints, Facts cost) {
        Outcome outcome = new Outcome("Diagnosis of " + diagnosis.scenario().name()).tabulated(this::bySeed);
        Frame means = bySeed(List.of()).means();
        if (changes.get(0).arm.stream().allMatch(arm -> arm.violations() == 0)) {
            conclude(outcome, hints);
            outcome.summary().showing(GoalText.metrics(diagnosis.goal(), measured));
            outcome.answer("changes", changes(means)).chart(GoalText.GAIN.name());
        } else {
            // in the summary, a violation replaces the metrics
            outcome.detail("changes", "Changes tried", changes(means));
        }
        outcome.detail("evidence", "Evidence", evidence());
        outcome.details().cost(cost).scenario(diagnosis.scenario());
        return outcome.json(() -> json(means));
    }

    /** Adds the limit with its evidence, and the best remedies. */
    private void conclude(Outcome outcome, Hints hints) {
        List<String> lines = new ArrayList<>();
        Tried limit = diagnosis.limit().orElse(null);
        if (limit != null) {
            lines.add("limit: " + sentence(limit));
            lines.add("evidence: " + limit.finding().evidence());
            diagnosis
                    .advice()
                    .ifPresent(change -> lines.add("best change: "
                            + GoalText.change(change.proposal().assignments(), hints) + " " + gain(change)));
            diagnosis
                    .whatIf()
                    .filter(whatIf -> !whatIf.equals(limit))
                    .ifPresent(whatIf -> lines.add("best what-if: " + sentence(whatIf)));
        } else if (diagnosis.isConclusive()) {
            lines.add("nothing that was tried limits " + diagnosis.goal().name() + " by 5 % or more");
        } else {
            outcome.undecided(diagnosis.tried().isEmpty() ? "nothing could be tried" : "no limit was identified");
        }
        diagnosis.tried().stream()
                .filter(tried ->
                        tried.effect() == Effect.NOT_COMPARED && !tried.reason().isEmpty())
                .map(tried -> "some changes could not be compared: " + tried.reason())
                .distinct()
                .forEach(lines::add);
        outcome.summary().answer(lines);
    }

    private static String sentence(Tried tried) {
        return tried.limit() + "; " + tried.proposal().text() + " " + gain(tried);
    }

    private static String gain(Tried tried) {
        return GoalText.gain(Objects.requireNonNull(tried.gain()));
    }

    private Frame changes(Frame means) {
        return Frame.rowsOf(changes)
                .label(Frame.CHANGE, Change::title)
                .numbers(
                        means.metrics().stream()
                                .filter(metric -> !metric.equals(GAIN))
                                .toList(),
                        (change, metric) -> mean(means, change, metric))
                .number(GoalText.GAIN, change -> GoalText.percent(change.gain()))
                .text(Frame.EFFECT, Frame.EFFECT, Change::effect)
                .verdict(change -> row(means, change).verdict())
                .caveat(change -> change.arm.map(arm -> notes.marks(arm.cell())).orElse(""))
                .note("gain: how much " + (diagnosis.goal().isMaximized() ? "higher" : "lower") + " the "
                        + GoalText.label(diagnosis.goal(), diagnosis.scenario()).text()
                        + " is than in the unchanged scenario, paired by seed")
                .note("an effect requires p < 0.05 (Holm-corrected) and a gain or loss of at least 1 %")
                .build();
    }

    private static Frame.Row row(Frame means, Change change) {
        return means.where(Frame.CHANGE, change.title()).rows().get(0);
    }

    private static @Nullable Estimate mean(Frame means, Change change, Metric metric) {
        return row(means, change).estimate(means.columnOf(metric), metric);
    }

    private Frame evidence() {
        return Frame.rowsOf(diagnosis.findings())
                .label("limit", Finding::limit)
                .text("symptom", "symptom", finding -> finding.isSuspect() ? "yes" : "", finding -> Tone.WARNING)
                .text("evidence", "evidence", Finding::evidence)
                .build();
    }

    private Map<String, @Nullable Object> json(Frame means) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("goal", GoalText.of(diagnosis.goal()));
        json.put("limit", diagnosis.limit().map(Tried::limit).orElse(null));
        if (!measured.isEmpty()) {
            json.put(
                    "measured",
                    changes.stream().map(change -> measured(means, change)).toList());
        }
        return json;
    }

    private Map<String, Object> measured(Frame means, Change change) {
        Map<String, Estimate> estimates = new LinkedHashMap<>();
        for (Metric metric : means.metrics()) {
            Estimate mean = mean(means, change, metric);
            if (mean != null && measured.contains(metric.name())) {
                estimates.put(metric.name(), mean);
            }
        }
        return ImmutableMap.of("change", change.text(), "measures", estimates);
    }

    /** Returns the table before the first run. Without names, it has no metrics, because the runs may choose the goal. */
    public static Frame columns(Scenario scenario, List<String> names) {
        MetricRegistry known = MetricRegistry.of(scenario).with(List.of(GAIN));
        return Frame.of(List.of(Frame.CHANGE, Frame.EFFECT, Frame.SEED), Frames.metrics(known, names), List.of());
    }

    /** Returns a row for each change and seed. Without names, it has the columns of the summary. */
    private Frame bySeed(List<String> names) {
        List<RunValues.Run> unchanged = runs(changes.get(0));
        List<String> shown = new ArrayList<>(List.of(goalMetric));
        if (unchanged.stream().anyMatch(run -> run.get(RunFigures.OPERATIONS_PER_SECOND) != null)) {
            shown.add(RunFigures.OPERATIONS_PER_SECOND);
        }
        shown.addAll(measured);
        shown.add(GAIN.name());
        Frame columns = columns(diagnosis.scenario(), names.isEmpty() ? shown : names);
        // a short run of the unchanged scenario may have failed, which its arm does not include
        boolean hasFailed = log.failed().stream().anyMatch(run -> run.cell().index() == 0)
                && unchanged.stream().noneMatch(run -> run.verdict.equals(RunValues.FAILED));
        List<Frame.Row> rows = new ArrayList<>();
        for (Change change : changes) {
            List<RunValues.Run> ofArm = runs(change);
            for (int i = 0; i < diagnosis.seeds().count(); i++) {
                RunValues.Run run = i < ofArm.size() ? ofArm.get(i) : null;
                String verdict = run != null ? run.verdict : change.arm.isPresent() ? RunValues.INTERRUPTED : "";
                Measured gain = run == null || i >= unchanged.size() ? null : gain(change, unchanged.get(i), run);
                Function<String, @Nullable Measured> ofRun =
                        name -> name.equals(GAIN.name()) ? gain : run == null ? null : run.get(name);
                boolean isFailed = change.tried == null && hasFailed;
                rows.add(Frames.row(
                                List.of(change.title(), change.effect()),
                                diagnosis.seeds().at(i),
                                columns.metrics(),
                                isFailed ? name -> null : ofRun,
                                isFailed ? RunValues.FAILED : verdict)
                        .withCaveat(
                                change.arm.map(arm -> notes.caveat(arm.cell())).orElse("")));
            }
        }
        return Frame.of(columns.labels(), columns.metrics(), rows);
    }

    private List<RunValues.Run> runs(Change change) {
        return change.arm.map(values::runs).orElse(List.of());
    }

    /** Returns the gain with one seed, relative to the mean of the unchanged scenario, so that its mean is that of the summary. */
    private @Nullable Measured gain(Change change, RunValues.Run unchanged, RunValues.Run changed) {
        Estimate mean = change.gain();
        Double base = diagnosis.value();
        Measured before = unchanged.get(goalMetric);
        Measured after = changed.get(goalMetric);
        if (mean == null
                || base == null
                || before == null
                || after == null
                || (mean.bound() != null && !mean.isLowerBound())) {
            return null;
        }
        double sign = diagnosis.goal().isMaximized() ? 1 : -1;
        return new Measured(
                        sign * (after.value() - before.value()),
                        before.isLowerBound() || after.isLowerBound(),
                        mean.unreliable() == null ? 0 : before.cliff() + after.cliff(),
                        mean.unreliable() != null && (before.dependsOnLeader() || after.dependsOnLeader()))
                .dividedBy(Math.abs(base));
    }
}
