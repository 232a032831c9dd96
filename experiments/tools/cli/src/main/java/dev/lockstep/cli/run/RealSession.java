package dev.lockstep.cli.run;

import com.google.common.base.Throwables;
import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.ExportOption;
import dev.lockstep.cli.shared.Exports;
import dev.lockstep.data.ExtendedObject;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.metric.HeapProbing;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.RunRejectedException;
import dev.lockstep.realtime.HeapUse;
import dev.lockstep.realtime.MachineLimitException;
import dev.lockstep.recording.Recorder;
import dev.lockstep.results.Outcome;
import dev.lockstep.runner.RealFiles;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.DefaultDuration;
import dev.lockstep.scenario.Pauses;
import dev.lockstep.scenario.Prediction;
import dev.lockstep.scenario.Processes;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.RunFailedException;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.scenario.real.Instruments;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.scenario.real.WarmUp;
import dev.lockstep.store.EarlierResults;
import dev.lockstep.study.real.RealOutcome;
import dev.lockstep.sweep.JitSettling;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.sweep.RealProcedure;
import dev.lockstep.sweep.ScratchDirectory;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.threshold.WindowWatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a scenario on real threads and in virtual time, and produces all output and files. */
final class RealSession {

    static final String OUT_HELP =
            "Save the result (run.json), resource usage per second (resources.csv) and GC pauses (pauses.yaml) in DIR.";

    /** How long the simulation may still run after Ctrl-C, so that the measurements can be compared with it. */
    private static final Duration INTERRUPTED_SIMULATION = Duration.ofMillis(500);

    private final CommandSession session;
    private final Input input;
    private final RealOptions options;
    private final Exports exports;
    private final Scenario onThreads;
    private final Scenario simulated;
    private final long seed;
    private final boolean hasProcesses;

    private final Thresholds bounds;
    private final RealProcedure procedure;
    private final Instruments instruments;
    private final List<String> notes;
    private final JitSettling settling;

    // each is cleared when it ends, so that the heap never holds two runs
    private volatile @Nullable RealRun run;
    private volatile @Nullable WarmUp activeWarmUp;

    private record Attempt(RealResult result, WindowWatch windows, Exports.Capture capture) {}

    /** What the command line says about a run, in addition to its scenario and the {@link RealOptions}. */
    record Input(
            long seed,
            List<String> assignments,
            List<String> thresholds,
            ExportOption export,
            @Nullable Path out) {}

    /** Renders the result for a particular command. */
    interface Renderer {

        Outcome outcome(RealCell cell, Thresholds bounds);

        Record json(Comparison comparison);
    }

    /**
     * Runs the scenario in both modes and returns the exit code.
     *
     * @param processes null to run on threads
     * @throws InvalidInputException if the scenario or the options are invalid
     */
    static int run(
            CommandSession session,
            Input input,
            RealOptions options,
            Scenario onThreads,
            Scenario simulated,
            @Nullable Processes processes,
            Renderer renderer) {
        // bind the port first, so that no directory is created if it is in use
        try (MetricsServer metrics = options.watch.serve();
                Exports exports = input.export.parse(session, input.out, List.of())) {
            exports.beginReal(onThreads);
            return new RealSession(session, input, options, onThreads, simulated, processes, exports)
                    .run(metrics, renderer);
        }
    }

    private RealSession(
            CommandSession session,
            Input input,
            RealOptions options,
            Scenario onThreads,
            Scenario simulated,
            @Nullable Processes processes,
            Exports exports) {
        this.exports = exports;
        this.session = session;
        this.input = input;
        this.options = options;
        this.onThreads = onThreads;
        this.simulated = simulated;
        seed = input.seed;
        hasProcesses = processes != null;

        Duration unmeasured = options.times.unmeasured(onThreads);
        Instruments requested = options.watch.instruments();
        bounds = Thresholds.parse(input.thresholds, MetricRegistry.ofReal(onThreads));
        Optional<String> whyUnprobed = HeapProbing.whyOmitted(onThreads, hasProcesses, bounds.metrics())
                .filter(reason -> requested.isSampled() && requested.probesHeap());
        instruments = whyUnprobed.isPresent() ? requested.probingHeap(false) : requested;
        procedure = new RealProcedure(onThreads, processes, unmeasured, instruments);
        notes = new ArrayList<>(procedure.notes());
        whyUnprobed.ifPresent(reason -> notes.add("note: the leak check is off, because " + reason + "; --threshold \""
                + ResourceValues.HEAP_TREND + " <= 0\" requests it"));
        settling = new JitSettling(session::status);
        bounds.requireCovered(procedure.coverage(options.machinery.hasSockets(), options.machinery.hasFiles()));
        session.claimOutput(input.out);
        try {
            run = prepare();
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
    }

    private RealRun prepare() {
        return procedure.prepare(
                seed, () -> options.machinery.create(onThreads, seed, options.machinery.storage(), session.err()));
    }

    private int run(@Nullable MetricsServer metrics, Renderer renderer) {
        session.onInterrupt(this::stop);
        Recorder recorder = session.startRecording(onThreads.name(), 2);
        String setUp = RealOutcome.setUp(onThreads, seed, hasProcesses);
        session.printSetUp(setUp);
        DefaultDuration.realTimeWarning(onThreads).ifPresent(session::warn);
        Objects.requireNonNull(run).payloadWarning().ifPresent(session.messages()::println);
        if (metrics != null) {
            session.messages().println("metrics at " + metrics.url());
        }
        if (session.isJson()) {
            session.notes(List.of(onThreads));
            notes.forEach(session.messages()::println);
        }
        if (input.out != null) {
            EarlierResults.copy(input.out, RealFiles.NAMES, session.err()::println);
        }
        Comparison comparison = compare(metrics);
        if (comparison == null) {
            return ExitCode.INTERRUPTED;
        }
        Map<String, String> parameters = RunArtifacts.parameters(input.assignments);
        recorder.add(
                RealProcedure.toSimulate(simulated, comparison.real()),
                parameters,
                comparison.virtual().result());
        recorder.add(onThreads, parameters, comparison.real());
        recorder.thresholds(bounds.latest());
        Outcome outcome = renderer.outcome(RealCell.of(simulated, comparison, notes), bounds);
        outcome.summary().setUp(setUp);
        report(outcome, RealFiles.json(renderer.json(comparison), comparison.real()));
        exports.write();
        int exitCode = ExitCode.of(outcome, session);
        boolean hasNotFailed = exitCode == ExitCode.HELD || exitCode == ExitCode.UNDECIDED;
        return hasNotFailed && session.isInterrupted() ? ExitCode.INTERRUPTED : exitCode;
    }

    /**
     * Converts an environment failure, such as a full disk or the thread limit, into a one-line input error. Returns
     * other failures unchanged.
     */
    static RuntimeException explained(RunFailedException failure) {
        for (Throwable cause : Throwables.getCausalChain(failure)) {
            if (cause instanceof MachineLimitException
                    || cause instanceof UncheckedIOException
                    || cause instanceof IOException) {
                return new InvalidInputException(String.valueOf(cause.getMessage()), failure);
            }
        }
        return failure;
    }

    private void stop() {
        Optional.ofNullable(activeWarmUp).ifPresent(WarmUp::stop);
        Optional.ofNullable(run).ifPresent(RealRun::stop);
    }

    /**
     * Runs both modes, or returns null if interrupted before the run. The simulation runs last, so that it neither
     * delays nor disturbs the measurement.
     */
    private @Nullable Comparison compare(@Nullable MetricsServer metrics) {
        try {
            if (options.times.warmsUpBefore() && !hasProcesses) {
                warmUp();
            }
            if (session.isInterrupted()) {
                session.err().println("interrupted: the real-thread run had not started");
                return null;
            }
            RealResult real = measure(metrics);
            return new Comparison(real, simulate(RealProcedure.toSimulate(simulated, real)));
        } catch (RunFailedException e) {
            throw explained(e);
        } catch (RunRejectedException e) {
            if (!session.isInterrupted()) {
                throw e;
            }
            // after Ctrl-C, the JVM exits before the usual handler could print this
            session.err().println("interrupted: " + e.getMessage());
            return null;
        }
    }

    private Prediction simulate(Scenario scenario) {
        long startNanos = System.nanoTime();
        try (ConsoleProgress progress = session.progress(ConsoleProgress.Unit.VIRTUAL_TIME)) {
            return Prediction.of(
                    scenario,
                    seed,
                    procedure.unmeasured(),
                    progress,
                    () -> session.isInterrupted() && System.nanoTime() - startNanos > INTERRUPTED_SIMULATION.toNanos());
        }
    }

    /** Runs the code of the measurement, and discards its files, alerts and exported data. */
    private void warmUp() {
        Path storage = options.machinery.storage();
        WarmUp warmUp;
        WarmUp.Outcome outcome;
        try (ScratchDirectory files = storage == null ? null : ScratchDirectory.in("--storage ", storage);
                ConsoleProgress progress = session.progress("warming up", ConsoleProgress.Unit.TIME)) {
            warmUp = prepareWarmUp(files == null ? null : files.path());
            activeWarmUp = warmUp;
            if (session.isInterrupted()) {
                stop();
            }
            outcome = warmUp.execute(progress);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        } finally {
            activeWarmUp = null;
        }
        warmUp.warning().ifPresent(session.err()::println);
        warmUp.passFailureTo(Objects.requireNonNull(run));
        settling.warmedUp(outcome);
    }

    private WarmUp prepareWarmUp(@Nullable Path directory) {
        WarmUp warmUp = new WarmUp(
                onThreads,
                seed,
                options.machinery.create(onThreads, seed, directory, session.err()),
                WarmUp.LONGEST,
                options.watch.instruments());
        var _ = exports.attach(Map.of(), onThreads, warmUp.run()::record);
        var _ = bounds.watch(warmUp.run(), alert -> {});
        return warmUp;
    }

    /** Executes the run, and repeats it while the compiler is still busy. */
    private RealResult measure(@Nullable MetricsServer metrics) {
        boolean hasWarmedUp = options.times.warmsUpBefore() && !hasProcesses;
        // files, profiles and exported counters would include the discarded runs
        boolean isRepeatable = !options.machinery.hasFiles() && instruments.stacks() == null && metrics == null;
        while (true) {
            if (hasWarmedUp) {
                // the garbage of earlier runs would inflate the first pauses
                HeapUse.collected();
            }
            Attempt attempt = execute(Objects.requireNonNull(run), metrics);
            if (!hasWarmedUp || !isRepeatable || session.isInterrupted() || !settling.discards(attempt.result)) {
                attempt.capture.add(attempt.result.asRunResult());
                exports.addResources(onThreads, attempt.result);
                bounds.add(attempt.result.asRunResult(), attempt.windows, "seed " + seed);
                Pauses pauses = Objects.requireNonNull(run).pauses().orElse(null);
                save(out -> RealFiles.writeMeasurements(out, pauses, attempt.result));
                run = null;
                return attempt.result;
            }
            run = prepare();
            if (session.isInterrupted()) {
                stop();
            }
        }
    }

    private Attempt execute(RealRun run, @Nullable MetricsServer metrics) {
        if (metrics != null) {
            metrics.follow(run);
        }
        Exports.Capture capture = exports.attach(Map.of(), onThreads, run::record);
        boolean isLive = instruments.isSampled() && session.canRedraw();
        try (LiveView view = new LiveView(session.err(), onThreads.duration());
                ConsoleProgress progress = session.progress(ConsoleProgress.Unit.TIME)) {
            AlertLines alerts = new AlertLines(session);
            WindowWatch windows = bounds.watch(run, alert -> view.above(() -> alerts.print(alert, "")));
            if (metrics != null) {
                metrics.follow(windows);
            }
            if (isLive || metrics != null) {
                Supplier<LatencySummary> recent = run.followLatency();
                run.onSample(sample -> {
                    LatencySummary latency = recent.get();
                    if (metrics != null) {
                        metrics.show(sample, latency);
                    }
                    if (isLive) {
                        view.show(sample, latency, run.operations());
                    }
                });
            }
            RealResult result = run.executeQuietly(isLive ? ProgressListener.NONE : progress);
            if (metrics != null) {
                metrics.freeze();
            }
            return new Attempt(result, windows, capture);
        }
    }

    private void report(Outcome outcome, ExtendedObject json) {
        save(out -> RealFiles.writeResult(out, json, bounds.latest()));
        session.print(outcome.json(() -> json));
        options.watch.write(onThreads.name(), instruments, session.messages());
    }

    /** A full disk must not cost the summary of a run that cannot be repeated. */
    private void save(Consumer<Path> writing) {
        Path out = input.out;
        if (out != null) {
            session.reports().attempt(out, () -> writing.accept(out));
        }
    }
}
