package dev.lockstep.experiment;

import dev.lockstep.bench.Baseline;
import dev.lockstep.bench.BaselineComparison;
import dev.lockstep.bench.BaselineSeeds;
import dev.lockstep.bench.GateChoice;
import dev.lockstep.bench.GridBaseline;
import dev.lockstep.bench.SavedBaseline;
import dev.lockstep.data.InputFiles;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.results.Outcome;
import dev.lockstep.runner.JavaEntryPoint;
import dev.lockstep.runner.StudyRunner;
import dev.lockstep.runner.SweepTask;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.study.SweepOutput;
import dev.lockstep.study.baseline.BaselineOutput;
import dev.lockstep.study.baseline.BaselineSaveOutput;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepFolder;
import dev.lockstep.threshold.Thresholds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Saves the runs of an experiment as a baseline file, or compares them with it. */
final class BaselineGate {

    static final String SAVE_PROPERTY = "lockstep.saveBaseline";

    private static final String HOW_TO_SAVE = "run once with -D" + SAVE_PROPERTY + "=true, or call saveBaseline";

    private final Setup setup;
    private final Path file;

    private BaselineGate(Setup setup, Path file, String method) {
        setup.requireApplied(Verb.BASELINE, method);
        this.setup = setup;
        this.file = file.toAbsolutePath();
    }

    static BaselineResult save(Setup setup, Path file) {
        return new BaselineGate(setup, file, "saveBaseline").write(false, BaselineComparison.DEFAULT_TOLERANCE, false);
    }

    static BaselineResult compare(Setup setup, Path file, double tolerance, boolean isAll) {
        if (!(tolerance >= 0 && tolerance < 1)) {
            throw new IllegalArgumentException(
                    "tolerance=" + tolerance + " must be at least 0 and below 1, such as 0.05 for 5 %");
        }
        BaselineGate gate = new BaselineGate(setup, file, "compareWithBaseline");
        return Boolean.getBoolean(SAVE_PROPERTY) ? gate.write(isAll, tolerance, true) : gate.check(isAll, tolerance);
    }

    private GateChoice choice(SweepExecution execution, boolean isAll) {
        return isAll
                ? GateChoice.ALL
                : GateChoice.of("measure", setup.metrics(), execution.plan().metrics());
    }

    private BaselineResult write(boolean isAll, double tolerance, boolean replacesComparison) {
        requireWritable();
        InputFiles.requireKept(file);
        SavedBaseline.requireReplaceable(file);
        SweepExecution execution = setup.prepare(setup.seedsOrFirst(BaselineSeeds.MIN_SEEDS))
                .measuring(setup.selection().withSampledAmong(name -> isAll));
        GateChoice choice = choice(execution, isAll);
        Thresholds thresholds = validated(execution);
        BaselineSeeds seeds = setup.seeds == null
                ? BaselineSeeds.choose(execution, choice, tolerance, setup.workers())
                : BaselineSeeds.given(execution);
        SweepOutput output = BaselineSaveOutput.ofGrid(seeds, choice.names(), file.toString(), (recorder, outcome) -> {
            if (replacesComparison) {
                // a build that sets the property by mistake must not turn green
                outcome.failed("BASELINE SAVED, NOT COMPARED: commit it, and run again without -D" + SAVE_PROPERTY);
            }
            Baseline baseline = choice.forSaving("measure", recorder.gridBaseline(null));
            baseline.write(file);
            return baseline;
        });
        return new BaselineResult(run(seeds.execution(), thresholds, output), List.of());
    }

    /** Rejects a directory that is in use, and returns the thresholds. */
    private Thresholds validated(SweepExecution execution) {
        if (setup.directory != null && Files.exists(setup.directory.resolve(SweepFolder.SWEEP_JSON))) {
            throw new IllegalArgumentException(
                    "saveTo=" + setup.directory + " must not contain another sweep: choose a new directory");
        }
        return Thresholds.parse("threshold", setup.thresholds, execution.plan().metrics());
    }

    private Outcome run(SweepExecution execution, Thresholds thresholds, SweepOutput output) {
        Path directory = setup.directory == null ? null : setup.directory.toAbsolutePath();
        SweepTask task = new SweepTask(execution, output).evaluating(thresholds).savingTo(directory, false);
        return StudyRunner.run(task, new JavaEntryPoint("baseline"));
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

    private BaselineResult check(boolean isAll, double tolerance) {
        Baseline stored = read();
        SweepExecution execution = setup.prepare(Seeds.ofListing(stored.seeds()))
                .measuring(stored.metricsToCompare(setup.selection()).withSampledAmong(name -> isAll));
        GateChoice choice = choice(execution, isAll);
        GridBaseline grid = new GridBaseline(choice.applyTo(stored), execution.plan());
        requireComparable(grid, choice);
        BaselineComparison comparison = grid.comparison(tolerance);
        Outcome outcome = run(
                execution,
                validated(execution),
                new BaselineOutput(grid.shared(), grid.edits(), comparison, execution, result -> Optional.empty()));
        if (stored.costs() != null) {
            outcome.summary()
                    .notes(List.of(
                            "note: only 'lockstep baseline compare' compares the real CPU time in the baseline"));
        }
        if (outcome.status() != Conclusion.PASSED
                && outcome.log().checks().allPassed()
                && outcome.log().thresholds().areKept()) {
            outcome.summary().commands(List.of("baseline     " + file, "to accept    " + HOW_TO_SAVE));
        }
        return new BaselineResult(outcome, comparison.cases());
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

    private void requireComparable(GridBaseline grid, GateChoice choice) {
        Baseline baseline = grid.shared();
        if (setup.seeds != null && !setup.seeds.listing().equals(baseline.seeds())) {
            throw unusable("the experiment's seeds " + setup.seeds + ", but has " + baseline.seeds());
        }
        grid.unmetRequirement().ifPresent(requirement -> {
            throw unusable(requirement);
        });
        choice.withoutValues(baseline).ifPresent(missing -> {
            throw unusable("the metrics of measure, but has " + missing);
        });
    }

    private IllegalArgumentException unusable(String requirement) {
        return new IllegalArgumentException(
                "file=" + file + " must have " + requirement + ". To replace it, " + HOW_TO_SAVE);
    }
}
