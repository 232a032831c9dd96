package dev.lockstep.experiment;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.analysis.Precision;
import dev.lockstep.analysis.Questions;
import dev.lockstep.analysis.SweepAnalysis;
import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.ContentHash;
import dev.lockstep.report.ComparisonOutput;
import dev.lockstep.report.GridOutput;
import dev.lockstep.report.SweepCollector;
import dev.lockstep.report.SweepOutput;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.DirectoryLock;
import dev.lockstep.sweep.FitSweep;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepFolder;
import dev.lockstep.sweep.SweepMetrics;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.threshold.Thresholds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Validates and executes the sweep or comparison of {@link Experiment#run}, once. */
final class SweepRunner {

    private final Setup setup;
    private final SweepExecution execution;
    private final Thresholds thresholds;

    SweepRunner(Setup setup) {
        this(setup, prepare(setup));
    }

    SweepRunner(Setup setup, SweepExecution execution) {
        this.setup = setup;
        this.execution = execution;
        MetricRegistry known = execution.plan().metrics();
        setup.metrics.forEach(known::require);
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
        List<String> metrics = setup.metrics;
        if (setup.grid.isComparison()) {
            SweepMetrics.requireShared(metrics, execution.plan().cells());
            ComparisonOutput output = new ComparisonOutput(execution, metrics, ArmComparison.SMALLEST);
            return run(output, () -> Optional.of(output.differences()));
        }
        List<String> controlCell = setup.control.stream()
                .map(entry -> entry.getKey() + "=" + setup.grid.text(entry.getKey(), entry.getValue()))
                .toList();
        Questions questions = new Questions(false, List.of(), controlCell, setup.until, false, List.of());
        SweepAnalysis analysis = new SweepAnalysis(execution.plan(), SweepMetrics.orDefaults(metrics), questions);
        analysis.precision().ifPresent(execution::stoppingCells);
        ExperimentResult result = run(new GridOutput(execution, metrics, analysis), analysis::differences);
        analysis.precision()
                .ifPresent(precision ->
                        precision.misses().forEach(line -> System.err.println("lockstep: precision " + line)));
        return result;
    }

    private ExperimentResult run(SweepOutput output, Supplier<Optional<ArmComparison>> differences) {
        return run(output, run -> {}, differences);
    }

    ExperimentResult run(
            SweepOutput output, Consumer<SweepRun> recorder, Supplier<Optional<ArmComparison>> differences) {
        SweepPlan plan = execution.plan();
        execution.reportingCost(System.err::println, false).preparing(thresholds::prepare);
        Path capsules = setup.directory == null
                ? capsuleDirectory(plan)
                : SweepFolder.capsules(setup.directory.toAbsolutePath());
        FitSweep fits = new FitSweep(execution, output instanceof GridOutput && !setup.isBestFitOnly);
        SweepCollector collector = new SweepCollector(fits, output, capsules);
        collector.announcement(false).ifPresent(System.err::println);
        long startNanos = System.nanoTime();
        SweepResult sweep = executeUntilInterrupted(output, collector, run -> {
            collector.completed(run, thresholds);
            recorder.accept(run);
        });
        double wallSeconds = (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
        // also for a caller that neither prints nor asserts
        CheckStatus status = sweep.checks().status();
        if (status == CheckStatus.FAILED || status == CheckStatus.UNDECIDED) {
            System.err.println("lockstep: " + CheckText.verdict(sweep.checks(), "runs") + " of " + plan.name()
                    + collector
                            .firstCapsule()
                            .map(capsule -> ", see " + capsule)
                            .orElse(""));
        }
        for (String crossed : thresholds.crossedWithFigures()) {
            System.err.println("lockstep: A THRESHOLD WAS CROSSED in " + plan.name() + ": " + crossed);
        }
        return new ExperimentResult(
                setup.grid,
                output,
                collector,
                thresholds,
                sweep,
                differences.get().orElse(null),
                wallSeconds);
    }

    /** The sweep has its own thread, because an interrupt would close the files that it is writing. */
    private SweepResult executeUntilInterrupted(SweepOutput output, SweepCollector collector, SweepSink sink) {
        OrderedExecutor<SweepResult> thread = new OrderedExecutor<>("sweep", 1);
        try {
            thread.submit(() -> collector
                    .fits()
                    .runAfter(
                            execute(output, collector.fits(), sink),
                            setup.directory,
                            setup.isResumed,
                            System.err::println,
                            run -> collector.completedAlternative(run, thresholds)));
            return thread.take();
        } finally {
            collector.fits().stop();
            thread.closeAndWait();
        }
    }

    private SweepResult execute(SweepOutput output, FitSweep fits, SweepSink sink) {
        Path directory = setup.directory;
        if (directory == null) {
            return execution.run(sink);
        }
        try (DirectoryLock lock = DirectoryLock.acquire(directory);
                SweepFolder files = fits.open(lock, setup.isResumed, System.err::println)) {
            SweepResult result = execution.run(files.saving(execution, setup.isResumed, System.err::println, sink));
            files.finish(result, output.columns());
            execution.versionNotes().forEach(System.err::println);
            return result;
        }
    }

    /** Named after the grid, so that experiments on scenarios of the same name do not overwrite each other's capsules. */
    static Path capsuleDirectory(SweepPlan plan) {
        ContentHash grid = ContentHash.of("experiment");
        plan.cells().forEach(cell -> grid.add(cell.scenarioHash()));
        return Capsule.defaultDirectory().resolve(String.format(Locale.ROOT, "experiment-%08x", (int) grid.value()));
    }
}
