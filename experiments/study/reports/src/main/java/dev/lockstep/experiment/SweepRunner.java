package dev.lockstep.experiment;

import dev.lockstep.analysis.Precision;
import dev.lockstep.analysis.Questions;
import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.results.Outcome;
import dev.lockstep.runner.JavaEntryPoint;
import dev.lockstep.runner.StudyRunner;
import dev.lockstep.runner.SweepTask;
import dev.lockstep.study.sweep.SweepStudy;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepFolder;
import dev.lockstep.sweep.SweepMetrics;
import dev.lockstep.threshold.Thresholds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Validates and executes the sweep or comparison of {@link Experiment#run}, once. */
final class SweepRunner {

    private final Setup setup;
    private final SweepExecution execution;
    private final Thresholds thresholds;

    SweepRunner(Setup setup) {

        this.setup = setup;
        this.execution = prepare(setup);
        MetricRegistry known = execution.plan().metrics();

        this.thresholds = Thresholds.parse("threshold", setup.thresholds, known);
    }

    private static SweepExecution prepare(Setup setup) {
        Seeds seeds = setup.seedsOrFirst(setup.until == null ? 10 : 1_000);
        requireConsistent(setup, seeds);
        return setup.prepare(seeds);
    }

    private static void requireConsistent(Setup setup, Seeds seeds) {
        if ((setup.grid.isComparison() || !setup.control.isEmpty()) && seeds.count() < 2) {
            throw new IllegalArgumentException("seeds=" + seeds + " must be at least two seeds for a comparison");
        }
        if (setup.grid.isComparison() && !setup.control.isEmpty()) {
            throw new IllegalArgumentException("control=" + setup.control
                    + " must not be combined with compareWith: arms are compared with the first scenario");
        }
        if (setup.until != null && seeds.count() < Precision.MIN_SEEDS) {
            throw new IllegalArgumentException("seeds=" + seeds + " must be at least " + Precision.MIN_SEEDS
                    + " seeds for until: seeds(1, 1000) allows up to 1000 per cell");
        }
        Path directory = setup.directory;
        if (directory == null && setup.isResumed) {
            throw new IllegalArgumentException("resume requires saveTo, with the directory of the experiment");
        }
        if (directory != null && !setup.isResumed && Files.exists(directory.resolve(SweepFolder.SWEEP_JSON))) {
            throw new IllegalArgumentException("saveTo=" + directory
                    + " must not contain another sweep: choose a new directory, or continue that sweep with resume()");
        }
    }

    ExperimentResult run() {
        List<String> metrics = setup.metrics();
        if (setup.grid.isComparison()) {
            SweepMetrics.requireShared(metrics, execution.plan().cells());
        }
        List<String> controlCell = setup.control.stream()
                .map(entry -> entry.getKey() + "=" + setup.grid.text(entry.getKey(), entry.getValue()))
                .toList();
        Questions questions = new Questions(false, List.of(), controlCell, setup.until, false, List.of());
        SweepStudy study = new SweepStudy(execution, metrics, questions).comparingArms(ArmComparison.SMALLEST);
        SweepTask task = new SweepTask(execution, study)
                .overFits(!setup.grid.isComparison() && !setup.isBestFitOnly)
                .evaluating(thresholds)
                .savingTo(setup.directory == null ? null : setup.directory.toAbsolutePath(), setup.isResumed);
        Outcome outcome = StudyRunner.run(task, new JavaEntryPoint("experiment"));
        study.missedPrecision().forEach(line -> System.err.println("lockstep: precision " + line));
        return new ExperimentResult(setup, task, outcome, study.differences().orElse(null));
    }
}
