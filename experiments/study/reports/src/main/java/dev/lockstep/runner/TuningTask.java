package dev.lockstep.runner;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.checks.RunChecks;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.study.tuning.TuningReport;
import dev.lockstep.study.tuning.TuningTables;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.tuning.Hints;
import dev.lockstep.tuning.Setting;
import dev.lockstep.tuning.Tuner;
import dev.lockstep.tuning.Tuning;
import dev.lockstep.tuning.TuningPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A search for better parameter values. Only the runs of the unchanged scenario and of the best setting describe its result. */
public final class TuningTask implements StudyTask {

    /** A run, which is rejected if it is a probe at a rate that the setting does not sustain. */
    private record Tried(SweepRun run, boolean isRejected) {}

    private final TuningPlan plan;
    private final ScenarioTree source;
    private final int workers;
    private final Consumer<Tuner> configuration;
    private final Map<Setting, List<Tried>> runs = new LinkedHashMap<>();
    private final Map<Setting, List<RunNote>> notes = new LinkedHashMap<>();
    private volatile @Nullable Tuner tuner;
    private volatile boolean isStopped;
    private volatile boolean isSafe = true;
    private @Nullable Tuning tuning;

    /**
     * Creates the task.
     *
     * @param source the unbound form of the plan's scenario
     * @param configuration sets the options of the tuner just before it runs
     */
    public TuningTask(TuningPlan plan, ScenarioTree source, int workers, Consumer<Tuner> configuration) {
        this.plan = plan;
        this.source = source;
        this.workers = workers;
        this.configuration = configuration;
    }

    @Override
    public Plan plan() {
        Scenario scenario = plan.scenario();
        Map<String, String> ranges = new LinkedHashMap<>();
        plan.parameters().forEach(parameter -> ranges.put(parameter.path(), parameter.values()));
        return new Plan(scenario.name(), TuningReport.setUp(plan), List.of(Cell.of(0, ranges, scenario)), 0);
    }

    @Override
    public Optional<Frame> tableColumns(List<String> metrics) {
        return Optional.of(TuningTables.columns(plan, metrics));
    }

    @Override
    public Optional<Duration> timeLimit() {
        return Optional.of(plan.budget());
    }

    @Override
    public Outcome run(RunLog log, EntryPoint entry) {
        SweepSink recorder =
                entry.recorder().evaluating(Thresholds.parse(plan.bounds(), MetricRegistry.of(plan.scenario())));
        Tuner search =
                new Tuner(plan, source, workers, log.takeProgress(), setting -> sink(setting, recorder::completed));
        configuration.accept(search);
        tuner = search;
        if (isStopped) {
            search.stop();
        }
        Tuning result = search.run();
        tuning = result;
        List<Cell> rows = addRuns(result, log);
        return new TuningReport(result, search, entry::hint).outcome(rows, log, isSafe);
    }

    private SweepSink sink(Setting setting, Consumer<SweepRun> recorder) {
        return new SweepSink() {
            @Override
            public void completed(SweepRun run) {
                collect(setting, new Tried(run, false), recorder);
            }

            @Override
            public void rejected(SweepRun run) {
                collect(setting, new Tried(run, true), recorder);
            }

            @Override
            public Optional<SweepSink> ofPartialRuns() {
                return Optional.of(sink(setting, unrecorded -> {}));
            }

            @Override
            public void noted(RunNote note) {
                notes.computeIfAbsent(setting, unseen -> new ArrayList<>()).add(note);
            }
        };
    }

    private synchronized void collect(Setting setting, Tried tried, Consumer<SweepRun> recorder) {
        recorder.accept(tried.run());
        if (RunChecks.violatesSafety(tried.run().result())) {
            isSafe = false;
        }
        runs.computeIfAbsent(setting, unseen -> new ArrayList<>()).add(tried);
    }

    /** Adds the runs and returns a row for each setting. The unchanged scenario and the result lead, and so do their failures. */
    private synchronized List<Cell> addRuns(Tuning result, RunLog log) {
        List<Setting> kept = List.of(Setting.START, result.setting());
        List<Cell> rows = new ArrayList<>();
        for (Setting setting :
                Stream.concat(kept.stream(), runs.keySet().stream()).distinct().toList()) {
            boolean isResult = setting.equals(result.setting());
            if (isResult && !result.keepsBounds() && plan.goal().measure() != null) {
                log.evaluating(Thresholds.parse(plan.bounds(), MetricRegistry.of(plan.scenario())));
            }
            Cell row = new Cell(rows.size(), Map.of(ArmGrid.ARM, setting.text()), plan.scenario(), "");
            String qualifier = rows.isEmpty() ? "" : isResult ? "result" : "setting-" + rows.size();
            SweepSink sink = log.within(row, qualifier, SweepSink.NONE);
            for (Tried tried : runs.getOrDefault(setting, List.of())) {
                if (kept.contains(setting) && !tried.isRejected()) {
                    sink.completed(tried.run());
                } else {
                    sink.rejected(tried.run());
                }
            }
            if (kept.contains(setting)) {
                notes.getOrDefault(setting, List.of()).forEach(sink::noted);
            }
            rows.add(row);
        }
        runs.clear();
        return rows;
    }

    @Override
    public void stop() {
        isStopped = true;
        Tuner running = tuner;
        if (running != null) {
            running.stop();
        }
    }

    /**
     * Returns the result of the finished task.
     *
     * @throws InvalidInputException if the budget was too short for any result
     */
    public Tuning requireResult(Hints hints) {
        Tuning result = Objects.requireNonNull(tuning);
        if (result.ending() == Tuning.Ending.BUDGET && result.start() == null) {
            throw new InvalidInputException(hints.of("--budget ", "budget ") + DurationText.format(plan.budget())
                    + " ended before the unchanged scenario was evaluated, so nothing was tuned");
        }
        return result;
    }
}
