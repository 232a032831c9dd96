package dev.lockstep.study.tuning;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameBuilder;
import dev.lockstep.results.RunLogReport;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.study.Frames;
import dev.lockstep.study.GoalText;
import dev.lockstep.study.capacity.CapacityTables;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.threshold.ThresholdMeasure;
import dev.lockstep.tuning.MeasuredSetting;
import dev.lockstep.tuning.Parameter;
import dev.lockstep.tuning.Setting;
import dev.lockstep.tuning.Step;
import dev.lockstep.tuning.Tuner;
import dev.lockstep.tuning.Tuning;
import dev.lockstep.tuning.TuningPlan;
import dev.lockstep.tuning.Verification;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The tables of a tuning search. */
@Internal
public final class TuningTables {

    static final String STEP = "step";

    private final Tuning tuning;
    private final Tuner tuner;
    private final Map<Setting, Cell> logged;
    private final RunLog log;
    private final RunLogReport runs;

    /** The goal, and the metrics that the user measures besides it. */
    private final List<Metric> metrics;

    /** {@code logged} has the rows of the log for the settings whose notes it has. */
    TuningTables(Tuning tuning, Tuner tuner, Map<Setting, Cell> logged, RunLog log) {
        this.tuning = tuning;
        this.tuner = tuner;
        this.logged = logged;
        this.log = log;
        this.runs = new RunLogReport(log);
        this.metrics = columns(tuning.plan(), List.of()).metrics();
    }

    /** Returns the table before the first run. Without names, it has the goal and the metrics that the scenario selects. */
    public static Frame columns(TuningPlan plan, List<String> names) {
        MetricRegistry known = MetricRegistry.of(plan.scenario())
                .with(plan.goal().measure() == null ? List.of(CapacityTables.CAPACITY) : List.of());
        List<String> shown = Stream.concat(Stream.of(goal(plan)), plan.goal().otherMetrics(plan.scenario()).stream())
                .toList();
        return Frame.of(
                Stream.concat(
                                plan.parameters().stream().map(Parameter::path),
                                Stream.of("setting", "seeds", Frame.SEED))
                        .toList(),
                Frames.metrics(known.withReported(shown), names.isEmpty() ? shown : names),
                List.of());
    }

    static String goal(TuningPlan plan) {
        ThresholdMeasure measure = plan.goal().measure();
        return measure == null ? CapacityTables.CAPACITY.name() : measure.figure();
    }

    /** Returns the values before and after the change, with the held-out seeds if there are any. */
    Frame result() {
        Verification heldOut = tuning.verification();
        Estimate before = heldOut == null ? tuning.start() : heldOut.start();
        Estimate after = heldOut == null ? tuning.found() : heldOut.found();
        Estimate gain = heldOut == null ? tuning.gain() : heldOut.gain();
        FrameBuilder<Setting> table = Frame.rowsOf(
                        Stream.of(Setting.START, tuning.setting()).distinct().toList())
                .label(
                        "setting",
                        setting -> isUnchanged(setting) ? "unchanged" : isBest(setting) ? "best" : "best tried")
                .label("seeds", setting -> seeds())
                .number(metrics.get(0), setting -> isUnchanged(setting) ? before : after)
                .numbers(others(), (setting, metric) -> measures(setting).get(metric.name()))
                .verdict(setting -> result(setting).map(this::verdict).orElse(""))
                .caveat(setting -> runs.marks(Objects.requireNonNull(logged.get(setting))));
        // a lower bound of the gain that is negative says nothing
        if (tuning.hasFound() && gain != null && !(gain.isLowerBound() && gain.mean() < 0)) {
            table.number(GoalText.GAIN, setting -> isUnchanged(setting) ? null : GoalText.percent(gain));
        }
        return table.notes(
                        heldOut == null ? List.of() : List.of("these seeds are held out: the search did not use them"))
                .notes(rateNote(metrics))
                .build();
    }

    /** Returns a row for each step. Step 0 is the unchanged scenario. */
    Frame steps() {
        List<Optional<Step>> steps = Stream.concat(
                        Stream.of(Optional.<Step>empty()),
                        tuning.steps().stream().map(Optional::of))
                .toList();
        String ofStart = tuning.startCrossed().isEmpty() ? "" : "crosses " + String.join(", ", tuning.startCrossed());
        return Frame.rowsOf(steps)
                .label(STEP, step -> step.map(Step::number).orElse(0))
                .text(
                        Frame.CHANGE,
                        Frame.CHANGE,
                        step -> step.map(one -> one.path() + " " + one.from() + " -> " + one.to())
                                .orElse(GoalText.UNCHANGED))
                .number(metrics.get(0), step -> step.isPresent() ? step.get().value() : tuning.start())
                .numbers(
                        others(),
                        (step, metric) -> tuner.metricsOfStep(
                                        step.map(Step::number).orElse(0))
                                .get(metric.name()))
                .number(GoalText.GAIN, step -> step.map(one -> GoalText.percent(one.gain())))
                .text(
                        "decision",
                        "decision",
                        step -> step.map(TuningTables::decision).orElse(ofStart))
                .note("the steps ran with the search seeds; a gain is over the last kept step, paired by seed")
                .note("attempt i after the last kept step requires p < 0.05 / (i (i + 1)), so the overall level is 5 %")
                .build();
    }

    private static String decision(Step step) {
        return step.verdict().name().toLowerCase(Locale.ROOT).replace('_', ' ') + ": " + step.reason();
    }

    /** Returns the JSON field {@code measured}, if the user measures more than the goal. */
    Map<String, Object> measured() {
        if (others().isEmpty()) {
            return Map.of();
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("seeds", seeds());
        json.put("before", measures(Setting.START));
        json.put("after", measures(tuning.setting()));
        json.put(
                "steps",
                IntStream.rangeClosed(0, tuning.steps().size())
                        .mapToObj(tuner::metricsOfStep)
                        .toList());
        return Map.of("measured", json);
    }

    private List<Metric> others() {
        return metrics.subList(1, metrics.size());
    }

    private String seeds() {
        Verification heldOut = tuning.verification();
        return heldOut == null ? tuning.plan().seeds().text() : heldOut.seeds();
    }

    private Optional<MeasuredSetting> result(Setting setting) {
        return tuner.measured().stream()
                .filter(one ->
                        one.setting().equals(setting) && one.seeds().text().equals(seeds()))
                .findFirst();
    }

    private Map<String, Estimate> measures(Setting setting) {
        return result(setting).map(MeasuredSetting::metrics).orElse(Map.of());
    }

    /**
     * Returns a row for each setting and seed. The label {@code seeds} keeps the search, the sample and the validation of a setting
     * apart, so that no mean mixes them.
     */
    Frame bySeed(List<String> names) {
        Frame columns = columns(tuning.plan(), names);
        // a setting that ran twice with the same seeds gave the same runs
        Map<List<String>, MeasuredSetting> distinct = new LinkedHashMap<>();
        tuner.measured().forEach(one -> distinct.putIfAbsent(labels(one), one));
        List<Frame.Row> rows = new ArrayList<>();
        distinct.forEach((labels, one) -> {
            Cell cell = logged.get(one.setting());
            String caveat =
                    Frame.marks(cell == null ? "" : runs.caveat(cell), one.loss() == null ? "" : "worse service");
            for (int i = 0; i < one.seeds().count(); i++) {
                int run = i;
                rows.add(Frames.row(
                                labels,
                                one.seeds().at(i),
                                columns.metrics(),
                                name -> value(one, run, name),
                                verdict(one))
                        .withCaveat(caveat));
            }
        });
        return Frames.withNotes(columns.labels(), columns.metrics(), rows, rateNote(columns.metrics()));
    }

    private List<String> rateNote(List<Metric> shown) {
        return tuning.plan().goal().measure() == null && !shown.equals(List.of(CapacityTables.CAPACITY))
                ? List.of("all metrics but the capacity are measured at the scenario's own rate")
                : List.of();
    }

    private static boolean isUnchanged(Setting setting) {
        return setting.equals(Setting.START);
    }

    /** A setting that failed with the held-out seeds is not recommended, whatever the others showed. */
    private boolean isBest(Setting setting) {
        return setting.equals(tuning.setting()) && tuning.held() && tuning.keepsBounds();
    }

    private List<String> labels(MeasuredSetting one) {
        Stream<String> values = tuning.plan().parameters().stream()
                .map(parameter -> one.setting().changes().getOrDefault(parameter.path(), parameter.start()));
        String role = isUnchanged(one.setting()) ? "unchanged" : isBest(one.setting()) ? "best" : "other";
        return Stream.concat(values, Stream.of(role, one.seeds().listing())).toList();
    }

    private @Nullable Measured value(MeasuredSetting one, int run, String metric) {
        if (run >= one.goals().size()) {
            return null;
        }
        Measured value = metric.equals(goal(tuning.plan()))
                ? one.goals().get(run)
                : one.runs().get(run).get(metric);
        return value == null || Double.isNaN(value.value()) ? null : value;
    }

    private String verdict(MeasuredSetting one) {
        Cell cell = logged.get(one.setting());
        if (!one.failedChecks().isEmpty()) {
            return RunValues.FAILED;
        } else if (!one.crossed().isEmpty()) {
            return RunValues.CROSSED;
        }
        return cell != null && log.hasUndecided(cell) ? RunValues.UNDECIDED : "";
    }
}
