package dev.lockstep.experiment;

import dev.lockstep.bench.Baseline;
import dev.lockstep.bench.BaselineCase;
import dev.lockstep.bench.BaselineComparison;
import dev.lockstep.bench.BaselineRecorder;
import dev.lockstep.bench.BaselineRun;
import dev.lockstep.bench.CaseComparison;
import dev.lockstep.bench.GridBaseline;
import dev.lockstep.bench.MetricNote;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.experiment.Setup.Setting;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.WindowMetrics;
import dev.lockstep.protocol.Metric;
import dev.lockstep.report.BaselineOutput;
import dev.lockstep.report.GridOutput;
import dev.lockstep.report.Outcome;
import dev.lockstep.report.SweepOutput;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Saves the runs of an experiment as a baseline file, or compares them with it. */
final class BaselineGate {

    static final double DEFAULT_TOLERANCE = 0.05;
    static final String SAVE_PROPERTY = "lockstep.saveBaseline";

    private static final int DEFAULT_SEEDS = 3;
    private static final String HOW_TO_SAVE = "run once with -D" + SAVE_PROPERTY + "=true, or call saveBaseline";

    private final Setup setup;
    private final Path file;

    private BaselineGate(Setup setup, Path file, String method) {
        setup.requireOnly(
                method, Setting.VARY, Setting.COMPARE_WITH, Setting.CONSTRAINT, Setting.MEASURE, Setting.PARALLEL);
        this.setup = setup;
        this.file = file.toAbsolutePath();
    }

    static BaselineResult save(Setup setup, Path file) {
        return new BaselineGate(setup, file, "saveBaseline").write(Optional.empty());
    }

    static BaselineResult compare(Setup setup, Path file, double tolerance) {
        if (!(tolerance >= 0 && tolerance < 1)) {
            throw new IllegalArgumentException(
                    "tolerance=" + tolerance + " must be at least 0 and below 1, such as 0.05 for 5 %");
        }
        BaselineGate gate = new BaselineGate(setup, file, "compareWithBaseline");
        // a build that sets the property by mistake must not turn green
        return Boolean.getBoolean(SAVE_PROPERTY)
                ? gate.write(Optional.of(
                        "BASELINE SAVED, NOT COMPARED: commit it, and run again without -D" + SAVE_PROPERTY))
                : gate.check(tolerance);
    }

    private BaselineResult write(Optional<String> failureIfSaved) {
        requireWritable();
        SweepExecution execution = setup.prepare(setup.seedsOrFirst(DEFAULT_SEEDS));
        List<String> metrics = metrics(execution.plan().metrics());
        BaselineRecorder recorder = new BaselineRecorder(execution.plan());
        ExperimentResult runs = run(execution, new GridOutput(execution, metrics), recorder::completed);
        if (runs.status() != CheckStatus.PASSED) {
            return new BaselineResult(
                    runs,
                    List.of(),
                    Optional.of("BASELINE NOT SAVED, because not all checks passed: " + file),
                    List.of());
        }
        Baseline baseline = recorder.gridBaseline();
        withoutValues(baseline, metrics).ifPresent(missing -> {
            throw new IllegalArgumentException("measure must name metrics with values, but the runs have " + missing);
        });
        baseline.write(file);
        return new BaselineResult(runs, List.of(), failureIfSaved, List.of("saved        " + file));
    }

    private ExperimentResult run(SweepExecution execution, SweepOutput output, Consumer<SweepRun> recorder) {
        SweepOutput recording = new SweepOutput() {
            @Override
            public void completed(SweepRun run) {
                output.completed(run);
                recorder.accept(run);
            }

            @Override
            public Outcome outcome(SweepResult result, double wallSeconds, RunLog log) {
                return output.outcome(result, wallSeconds, log);
            }
        };
        return new SweepRunner(setup, execution).run(recording, Optional::empty);
    }

    private void requireWritable() {
        boolean isWritable = Stream.iterate(file.getParent(), Objects::nonNull, Path::getParent)
                .filter(Files::exists)
                .limit(1)
                .anyMatch(directory -> Files.isDirectory(directory) && Files.isWritable(directory));
        if (!isWritable || Files.isDirectory(file)) {
            throw new IllegalArgumentException("file=" + file + " must be a file in a writable directory");
        }
    }

    private BaselineResult check(double tolerance) {
        Baseline stored = read();
        SweepExecution execution = setup.prepare(Seeds.parse(stored.seeds()));
        List<String> metrics = metrics(execution.plan().metrics());
        GridBaseline grid = new GridBaseline(stored, execution.plan());
        requireComparable(grid, metrics);
        BaselineComparison comparison = grid.comparison(tolerance, metrics);
        BaselineOutput output =
                new BaselineOutput(grid.shared(), grid.edits(), comparison, execution, result -> Optional.empty());
        ExperimentResult runs = run(execution, output, run -> {});

        List<CaseComparison> cases = comparison.cases();
        List<String> notes = notCompared(grid, cases);
        if (runs.status() != CheckStatus.PASSED) {
            return new BaselineResult(
                    runs, cases, Optional.of("NOT ALL CHECKS PASSED in the comparison with " + file), notes);
        }
        Optional<String> failure = failure(grid, cases, output.report().isInconclusive());
        if (failure.isPresent()) {
            notes.add("to accept    " + HOW_TO_SAVE);
        }
        return new BaselineResult(runs, cases, failure, notes);
    }

    private Optional<String> failure(GridBaseline grid, List<CaseComparison> cases, boolean isInconclusive) {
        if (cases.stream().anyMatch(CaseComparison::isRegression)) {
            return Optional.of("REGRESSION from the baseline " + file);
        }
        // a new metric cannot hide a regression in runs that are unchanged
        boolean lacksValues = cases.stream()
                .anyMatch(one -> one.same() < one.seeds() && !newMetrics(one).isEmpty());
        if (lacksValues || !grid.added().isEmpty() || !grid.removed().isEmpty()) {
            return Optional.of("INCOMPLETE comparison with " + file);
        }
        return isInconclusive
                ? Optional.of("INCONCLUSIVE comparison with " + file
                        + ": select other metrics with measure, or save it from the earlier code, with more seeds"
                        + " if they disagree, or with idle time at the end for lower bounds")
                : Optional.empty();
    }

    private static List<String> notCompared(GridBaseline grid, List<CaseComparison> cases) {
        List<String> notes = new ArrayList<>();
        grid.added().forEach(name -> notes.add(name + " is not in the baseline"));
        grid.removed().forEach(name -> notes.add(name + " is no longer in the experiment"));
        cases.stream()
                .filter(one -> !newMetrics(one).isEmpty())
                .forEach(one ->
                        notes.add(one.name() + " lacks baseline values of " + String.join(", ", newMetrics(one))));
        if (grid.shared().costs() != null) {
            notes.add("the real CPU time in the baseline, which needs 'lockstep baseline compare'");
        }
        notes.replaceAll(note -> "not compared " + note);
        return notes;
    }

    /** Returns the metrics with a current value for which the baseline has no counterpart. */
    private static List<String> newMetrics(CaseComparison one) {
        return one.notes().stream()
                .filter(note -> switch (note.kind()) {
                    case NEW, REDEFINED -> true;
                    case PARTIAL -> note.now() > note.before();
                    default -> false;
                })
                .map(MetricNote::measure)
                .toList();
    }

    private Baseline read() {
        if (Files.notExists(file)) {
            throw new IllegalArgumentException(
                    "file=" + file + " must be a baseline, but does not exist. To create it, " + HOW_TO_SAVE);
        }
        try {
            return Baseline.read(file);
        } catch (InvalidInputException e) {
            throw new IllegalArgumentException(
                    e.getMessage() + ". After a merge conflict, restore either side. To replace the file, "
                            + HOW_TO_SAVE,
                    e);
        }
    }

    private void requireComparable(GridBaseline grid, List<String> metrics) {
        Baseline baseline = grid.shared();
        if (setup.seeds != null && !setup.seeds.text().equals(baseline.seeds())) {
            throw unusable("the experiment's seeds " + setup.seeds + ", but has " + baseline.seeds());
        }
        if (baseline.cases().isEmpty()) {
            throw unusable("the experiment's cases " + grid.added() + ", but has " + grid.removed());
        }
        if (!baseline.realCases().isEmpty()) {
            throw unusable("simulated runs, but has real runs of " + baseline.realCases());
        }
        for (BaselineCase one : baseline.cases()) {
            if (!one.runs().stream().allMatch(BaselineRun::held)) {
                throw unusable("runs that passed, but a check failed in " + one.name());
            }
        }
        withoutValues(baseline, metrics).ifPresent(missing -> {
            throw unusable("the metrics of measure, but has " + missing);
        });
    }

    private IllegalArgumentException unusable(String requirement) {
        return new IllegalArgumentException(
                "file=" + file + " must have " + requirement + ". To replace it, " + HOW_TO_SAVE);
    }

    /** Returns the canonical names of the selected metrics. */
    private List<String> metrics(MetricRegistry known) {
        List<Metric> selected = setup.metrics.stream().map(known::require).toList();
        for (Metric metric : selected) {
            if (metric.direction() == Metric.Direction.NEITHER || WindowMetrics.isOfWholeRun(metric.name())) {
                throw new IllegalArgumentException(
                        "measure=" + metric.name()
                                + " must be a metric that baselines compare: they skip wholeRun metrics, and those for which neither direction is better");
            }
        }
        return selected.stream().map(Metric::name).toList();
    }

    /** Describes a selected metric or a case that could never fail. A metric may belong to only one of several protocols. */
    private static Optional<String> withoutValues(Baseline baseline, List<String> metrics) {
        Stream<String> unmeasured = metrics.stream()
                .filter(metric -> baseline.cases().stream().noneMatch(one -> hasValue(one, metric)))
                .map(metric -> "no value of " + metric);
        Stream<String> uncovered = baseline.cases().stream()
                .filter(one -> !metrics.isEmpty() && metrics.stream().noneMatch(metric -> hasValue(one, metric)))
                .map(one -> "none of them for " + one.name());
        return Stream.concat(unmeasured, uncovered).findFirst();
    }

    private static boolean hasValue(BaselineCase one, String metric) {
        return one.runs().stream().anyMatch(run -> run.figures().containsKey(metric));
    }
}
