package dev.lockstep.runner;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.HeapProbing;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.ResourceCoverage;
import dev.lockstep.realtime.HeapUse;
import dev.lockstep.scenario.DefaultDuration;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.Pauses;
import dev.lockstep.scenario.Prediction;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.real.Instruments;
import dev.lockstep.scenario.real.WarmUp;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.JitSettling;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.sweep.RealProcedure;
import dev.lockstep.sweep.ScratchDirectory;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.threshold.WindowWatch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Measures one cell on real threads, and simulates it. */
final class RealCellRunner {

    private static final Runnable NOTHING = () -> {};

    private final Cell cell;
    private final Scenario scenario;
    private final Seeds seeds;
    private final RealSettings settings;
    private final String thresholdOption;
    /** Only validates the thresholds against the metrics of this cell. */
    private final Thresholds thresholds;

    private final RealProcedure procedure;
    private final List<String> notes = new ArrayList<>();
    private final List<RealResult> results = new ArrayList<>();

    private Consumer<RealRun> beforeNextRun = next -> {};
    private volatile boolean isStopped;
    /** Cleared when its run ends, so that the heap never holds two runs. */
    private volatile Runnable stopRun = NOTHING;

    record Attempt(
            RealResult result,
            WindowWatch windows,
            @Nullable Pauses pauses) {}

    private RealCellRunner(Cell cell, Seeds seeds, List<String> metrics, List<String> bounds, RealSettings settings) {
        this.cell = cell;
        this.scenario = cell.scenario();
        this.seeds = seeds;
        this.settings = settings;
        thresholdOption = settings.hint().apply("--threshold", "threshold");
        thresholds = Thresholds.parse(thresholdOption, bounds, MetricRegistry.ofReal(scenario));
        Instruments requested = settings.instruments();
        Optional<String> whyUnprobed = HeapProbing.whyOmitted(
                        scenario,
                        false,
                        Stream.concat(thresholds.metrics().stream(), metrics.stream())
                                .toList())
                .filter(reason -> requested.isSampled() && requested.probesHeap());
        procedure = new RealProcedure(
                scenario,
                null,
                Objects.requireNonNullElse(settings.warmUp(), WarmUp.unmeasured(scenario)),
                whyUnprobed.isPresent() ? requested.probingHeap(false) : requested);
        whyUnprobed.ifPresent(reason -> notes.add("note: the leak check is off, because " + reason));
        notes.addAll(procedure.notes());
    }

    /** Validates a cell without running it. */
    static RealCellRunner prepare(
            Cell cell, Seeds seeds, List<String> metrics, List<String> thresholds, RealSettings settings) {
        try {
            RealCellRunner runner = new RealCellRunner(cell, seeds, metrics, thresholds, settings);
            runner.requireSupported();
            runner.requireMeasurable(metrics);
            Path files = settings.files();
            if (files != null) {
                runner.scratchIn(files).close();
            }
            return runner;
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(
                    RealCell.nameOf(cell) + " cannot run on real threads: " + e.getMessage(), e);
        }
    }

    private void requireSupported() {
        Duration warmUp = settings.warmUp();
        Duration until = scenario.window() == null ? null : scenario.window().until();
        if (warmUp != null && until != null && warmUp.compareTo(until) >= 0) {
            throw new IllegalArgumentException(settings.hint().apply("--warm-up ", "warmUp=")
                    + DurationText.format(warmUp) + " must end before window.until=" + DurationText.format(until));
        }
        var _ = thresholds.watch(procedure.prepare(seeds.at(0), this::inMemory), alert -> {});
    }

    private void requireMeasurable(List<String> metrics) {
        ResourceCoverage coverage = procedure.coverage(settings.hasSockets(), settings.files() != null);
        thresholds.requireCovered(thresholdOption, coverage);
        for (String metric : metrics) {
            coverage.whyUnmeasured(metric, Duration.ZERO).ifPresent(problem -> {
                throw new IllegalArgumentException("the metric " + problem);
            });
        }
    }

    Cell cell() {
        return cell;
    }

    List<String> notes() {
        return notes;
    }

    /** Returns the runs that have been measured. */
    List<RealResult> results() {
        return results;
    }

    Duration duration() {
        return scenario.duration().multipliedBy(seeds.count());
    }

    /**
     * Warms up and executes each seed. A run that is stopped counts only if a check has failed in it.
     *
     * @param bounds the thresholds of all cells
     * @param measured receives each run that counts
     */
    void measure(Thresholds bounds, ProgressListener progress, Consumer<String> status, Consumer<Attempt> measured) {
        if (isStopped) {
            return;
        }
        Consumer<String> print = line -> status.accept(RealCell.nameOf(cell) + ": " + line);
        RealRun.payloadsOf(scenario, inMemory()).warning().ifPresent(print);
        DefaultDuration.realTimeWarning(scenario).ifPresent(warning -> print.accept("warning: " + warning));
        JitSettling settling = new JitSettling(print);
        boolean warmsUp = settings.warmUp() == null;
        if (warmsUp) {
            settling.warmedUp(warmUp(bounds, progress, print));
        }
        while (results.size() < seeds.count() && !isStopped) {
            long seed = seeds.at(results.size());
            Attempt attempt = execute(seed, bounds, progress, print);
            RealResult result = attempt.result;
            boolean isPartial = isStopped
                    && result.stopped().equals("STOPPED")
                    && result.violations().isEmpty();
            if (!isPartial && !(warmsUp && !isStopped && settling.discards(result))) {
                results.add(result);
                measured.accept(attempt);
                result.whyInvalid().ifPresent(reason -> print.accept("seed " + seed + " is invalid: " + reason));
            }
        }
    }

    /** Simulates a run that was measured, until {@code isOverdue} returns true. */
    Prediction simulate(RealResult real, ProgressListener progress, BooleanSupplier isOverdue) {
        return Prediction.of(
                RealProcedure.toSimulate(scenario, real), real.seed(), procedure.unmeasured(), progress, isOverdue);
    }

    /** Stops the current run, and starts no other. Called on another thread. */
    void stop() {
        isStopped = true;
        stopRun.run();
    }

    private Attempt execute(long seed, Thresholds bounds, ProgressListener progress, Consumer<String> print) {
        // the garbage of earlier runs would inflate the first pauses
        HeapUse.collected();
        return withMachinery(seed, machinery -> {
            RealRun run = procedure.prepare(seed, () -> machinery);
            beforeNextRun.accept(run);
            beforeNextRun = next -> {};
            WindowWatch windows = bounds.watch(run, alert -> print.accept(alert.text()));
            RealResult result = stoppable(run::stop, () -> run.executeQuietly(progress));
            return new Attempt(result, windows, run.pauses().orElse(null));
        });
    }

    private WarmUp.Outcome warmUp(Thresholds bounds, ProgressListener progress, Consumer<String> print) {
        return withMachinery(seeds.at(0), machinery -> {
            WarmUp warmUp = new WarmUp(scenario, seeds.at(0), machinery, WarmUp.LONGEST, settings.instruments());
            var _ = bounds.watch(warmUp.run(), alert -> {});
            WarmUp.Outcome outcome = stoppable(warmUp::stop, () -> warmUp.execute(progress));
            warmUp.warning().ifPresent(print);
            beforeNextRun = warmUp::passFailureTo;
            return outcome;
        });
    }

    private <T> T stoppable(Runnable stop, Supplier<T> run) {
        stopRun = stop;
        try {
            if (isStopped) {
                stop.run();
            }
            return run.get();
        } finally {
            stopRun = NOTHING;
        }
    }

    private <T> T withMachinery(long seed, Function<Machinery, T> run) {
        Path files = settings.files();
        try (ScratchDirectory directory = files == null ? null : scratchIn(files)) {
            return run.apply(settings.machinery().create(scenario, seed, directory == null ? null : directory.path()));
        }
    }

    private Machinery inMemory() {
        return settings.machinery().create(scenario, seeds.at(0), null);
    }

    private ScratchDirectory scratchIn(Path files) {
        return ScratchDirectory.in(settings.hint().apply("--storage ", "withFiles="), files);
    }
}
