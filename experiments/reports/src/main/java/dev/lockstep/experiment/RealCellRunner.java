package dev.lockstep.experiment;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.HeapProbing;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.ResourceCoverage;
import dev.lockstep.realtime.HeapUse;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.DefaultDuration;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.Prediction;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.WarmUp;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.JitSettling;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.sweep.RealProcedure;
import dev.lockstep.sweep.ScratchDirectory;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.threshold.WindowWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Measures one cell on real threads, and simulates it. */
final class RealCellRunner {

    static final String THRESHOLD = "threshold";
    private static final String FILES = "withFiles=";

    private final Cell cell;
    private final Scenario scenario;
    private final Seeds seeds;
    private final RealThreads options;
    /** Only validates the thresholds against the metrics of this cell. */
    private final Thresholds thresholds;

    private final RealProcedure procedure;
    private final List<String> notes = new ArrayList<>();
    private final List<RealResult> results = new ArrayList<>();

    private record Attempt(RealResult result, WindowWatch windows) {}

    private RealCellRunner(Cell cell, Seeds seeds, Setup setup, RealThreads options) {
        this.cell = cell;
        this.scenario = cell.scenario();
        this.seeds = seeds;
        this.options = options;
        thresholds = Thresholds.parse(THRESHOLD, setup.thresholds, MetricRegistry.ofReal(scenario));
        Optional<String> whyUnprobed = HeapProbing.whyOmitted(
                scenario,
                false,
                Stream.concat(thresholds.metrics().stream(), setup.metrics().stream())
                        .toList());
        procedure = new RealProcedure(
                scenario,
                null,
                Objects.requireNonNullElse(options.warmUp, WarmUp.unmeasured(scenario)),
                RealProcedure.sampling(whyUnprobed.isEmpty()));
        whyUnprobed.ifPresent(reason -> notes.add("note: the leak check is off, because " + reason));
        notes.addAll(procedure.notes());
    }

    /** Validates a cell without running it. */
    static RealCellRunner prepare(Cell cell, Seeds seeds, Setup setup, RealThreads options) {
        try {
            RealCellRunner runner = new RealCellRunner(cell, seeds, setup, options);
            runner.requireSupported();
            runner.requireMeasurable(setup.metrics());
            if (options.directory != null) {
                ScratchDirectory.in(FILES, options.directory).close();
            }
            return runner;
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(
                    RealCell.nameOf(cell) + " cannot run on real threads: " + e.getMessage(), e);
        }
    }

    private void requireSupported() {
        if (scenario.deployment().capabilities().hasProcesses()) {
            throw new IllegalArgumentException("a whole server needs real processes; use RealRun.onProcesses");
        }
        Duration until = scenario.window() == null ? null : scenario.window().until();
        if (options.warmUp != null && until != null && options.warmUp.compareTo(until) >= 0) {
            throw new IllegalArgumentException("warmUp=" + DurationText.format(options.warmUp)
                    + " must end before window.until=" + DurationText.format(until));
        }
        var unused = thresholds.watch(procedure.prepare(seeds.at(0), () -> options.machinery(null)), alert -> {});
    }

    private void requireMeasurable(List<String> metrics) {
        ResourceCoverage coverage = procedure.coverage(options.hasTcp, options.directory != null);
        thresholds.requireCovered(THRESHOLD, coverage);
        for (String metric : metrics) {
            coverage.whyUnmeasured(metric, Duration.ZERO).ifPresent(problem -> {
                throw new IllegalArgumentException("the metric " + problem);
            });
        }
    }

    Duration duration() {
        return scenario.duration().multipliedBy(seeds.count());
    }

    /**
     * Warms up and executes each seed.
     *
     * @param log names the runs, and has the thresholds of all cells
     * @param step announces a step, and returns its listener
     */
    void measure(RunLog log, Function<String, ProgressListener> step) {
        RealRun.payloadsOf(scenario, options.machinery(null)).warning().ifPresent(this::print);
        DefaultDuration.realTimeWarning(scenario).ifPresent(warning -> print("warning: " + warning));
        JitSettling settling = new JitSettling(this::print);
        if (options.warmUp == null) {
            settling.warmedUp(warmUp(log.thresholds(), step.apply("warm-up")));
        }
        while (results.size() < seeds.count()) {
            long seed = seeds.at(results.size());
            Attempt attempt = execute(seed, log.thresholds(), step.apply("seed " + seed));
            if (options.warmUp != null || !settling.discards(attempt.result)) {
                log.thresholds().add(attempt.result.asRunResult(), attempt.windows, log.name(cell, seed));
                attempt.result.whyInvalid().ifPresent(reason -> print("seed " + seed + " is invalid: " + reason));
                results.add(attempt.result);
            }
        }
    }

    /** Simulates each run that was measured. */
    RealCell simulate(ProgressListener progress) {
        List<Comparison> runs = new ArrayList<>();
        for (RealResult real : results) {
            runs.add(new Comparison(
                    real,
                    Prediction.of(
                            RealProcedure.toSimulate(scenario, real),
                            real.seed(),
                            procedure.unmeasured(),
                            progress,
                            Thread.currentThread()::isInterrupted)));
        }
        return new RealCell(cell, runs, notes);
    }

    private Attempt execute(long seed, Thresholds bounds, ProgressListener progress) {
        // the garbage of earlier runs would inflate the first pauses
        HeapUse.collected();
        return withMachinery(seed, machinery -> {
            RealRun run = procedure.prepare(seed, () -> machinery);
            WindowWatch windows = bounds.watch(run, alert -> print(alert.text()));
            return new Attempt(run.executeQuietly(progress), windows);
        });
    }

    private WarmUp.Outcome warmUp(Thresholds bounds, ProgressListener progress) {
        return withMachinery(seeds.at(0), machinery -> {
            WarmUp warmUp = new WarmUp(scenario, seeds.at(0), machinery, WarmUp.LONGEST);
            var unused = bounds.watch(warmUp.run(), alert -> {});
            WarmUp.Outcome outcome = warmUp.execute(progress);
            warmUp.warning().ifPresent(this::print);
            return outcome;
        });
    }

    private <T> T withMachinery(long seed, Function<Machinery, T> run) {
        if (options.directory == null) {
            return run.apply(options.machinery(null));
        }
        try (ScratchDirectory directory = ScratchDirectory.in(FILES, options.directory)) {
            return run.apply(options.machinery(RealArtifact.files(directory.path(), scenario.protocol(), seed)));
        }
    }

    private void print(String line) {
        System.err.println("lockstep: " + RealCell.nameOf(cell) + ": " + line);
    }
}
