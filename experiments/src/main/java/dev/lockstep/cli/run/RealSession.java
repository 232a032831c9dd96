package dev.lockstep.cli.run;

import com.google.common.base.Throwables;
import dev.lockstep.cli.CommandSession;
import dev.lockstep.cli.ExitCode;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.ExtendedObject;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.metric.HeapProbing;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.page.Page;
import dev.lockstep.realtime.HeapUse;
import dev.lockstep.realtime.MachineLimitException;
import dev.lockstep.recording.Recorder;
import dev.lockstep.report.LatencyCorrelation;
import dev.lockstep.report.Summary;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.ConsoleProgress;
import dev.lockstep.scenario.Instruments;
import dev.lockstep.scenario.Prediction;
import dev.lockstep.scenario.Processes;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.ResourceValues;
import dev.lockstep.scenario.RunFailedException;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.WarmUp;
import dev.lockstep.sweep.RealProcedure;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.threshold.WindowWatch;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a scenario on real threads and in virtual time, and produces all output and files. */
final class RealSession {

    /** How long the simulation may still run after Ctrl-C, so that the measurements can be compared with it. */
    private static final Duration INTERRUPTED_SIMULATION = Duration.ofMillis(500);

    private final CommandSession session;
    private final RealOptions options;
    private final Scenario onThreads;
    private final Scenario simulated;
    private final long seed;
    private final boolean hasProcesses;

    private final Thresholds bounds;
    private final RealProcedure procedure;
    private final Instruments instruments;
    private final Optional<String> whyUnprobed;

    // each is cleared when it ends, so that the heap never holds two runs
    private volatile @Nullable RealRun run;
    private volatile @Nullable WarmUp pendingWarmUp;

    /** Renders the result for a particular command. */
    interface Renderer {

        Summary summary(Comparison comparison);

        void print(Comparison comparison, PrintStream out);

        Record json(Comparison comparison);

        Page page(Scenario scenario, Comparison comparison, Thresholds bounds, String command);
    }

    /**
     * Runs the scenario in both modes and returns the exit code.
     *
     * @param processes null to run on threads
     * @throws InvalidInputException if the scenario or the options are invalid
     */
    static int run(
            CommandSession session,
            RealOptions options,
            Scenario onThreads,
            Scenario simulated,
            @Nullable Processes processes,
            Renderer renderer) {
        // bind the port first, so that no directory is created if it is in use
        try (MetricsServer metrics = options.watch.serve()) {
            return new RealSession(session, options, onThreads, simulated, processes).run(metrics, renderer);
        }
    }

    private RealSession(
            CommandSession session,
            RealOptions options,
            Scenario onThreads,
            Scenario simulated,
            @Nullable Processes processes) {
        this.session = session;
        this.options = options;
        this.onThreads = onThreads;
        this.simulated = simulated;
        seed = options.seed.value();
        hasProcesses = processes != null;

        Duration unmeasured = options.times.unmeasured(onThreads);
        Instruments requested = options.watch.instruments();
        bounds = Thresholds.parse(options.thresholds.texts(), MetricRegistry.ofReal(onThreads));
        whyUnprobed = HeapProbing.whyOmitted(onThreads, hasProcesses, bounds.metrics())
                .filter(reason -> requested.isSampled() && requested.probesHeap());
        instruments = whyUnprobed.isPresent() ? requested.probingHeap(false) : requested;
        procedure = new RealProcedure(onThreads, processes, unmeasured, instruments);
        bounds.requireCovered(procedure.coverage(options.machinery.hasSockets(), options.machinery.hasFiles()));
        session.claimOutput(options.out);
        try {
            run = procedure.prepare(seed, () -> options.machinery.forRun(onThreads, seed, session.err()));
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
        pendingWarmUp = options.times.warmsUpBefore() && !hasProcesses
                ? new WarmUp(
                        onThreads,
                        seed,
                        options.machinery.forWarmUp(session.err()),
                        WarmUp.LONGEST,
                        options.watch.instruments())
                : null;
    }

    private int run(@Nullable MetricsServer metrics, Renderer renderer) {
        session.onInterrupt(this::stop);
        Recorder recorder = session.startRecording(onThreads.name(), 2);
        session.status("seed " + seed + "   scenario " + onThreads.name()
                + (hasProcesses ? "   real processes for " : "   real threads for ")
                + DurationText.format(onThreads.duration()));
        if (metrics != null) {
            session.messages().println("metrics at " + metrics.url());
        }
        session.notes(List.of(onThreads));
        whyUnprobed.ifPresent(reason -> session.messages()
                .println("note: the leak check is off, because " + reason + "; --threshold '"
                        + ResourceValues.HEAP_TREND + "<=0' requests it"));
        procedure.notes().forEach(session.messages()::println);
        Comparison comparison = compare(metrics);
        if (comparison == null) {
            return ExitCode.INTERRUPTED;
        }
        Map<String, String> parameters = RunArtifacts.parameters(options.changes.assignments());
        recorder.add(
                RealProcedure.toSimulate(simulated, comparison.real()),
                parameters,
                comparison.virtual().result());
        recorder.add(onThreads, parameters, comparison.real());
        report(comparison, renderer);
        return exitCode(comparison);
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
        Optional.ofNullable(pendingWarmUp).ifPresent(WarmUp::stop);
        Optional.ofNullable(run).ifPresent(RealRun::stop);
    }

    /**
     * Runs both modes, or returns null if interrupted before the run. The simulation runs last, so that it neither
     * delays nor disturbs the measurement.
     */
    private @Nullable Comparison compare(@Nullable MetricsServer metrics) {
        try {
            if (pendingWarmUp != null) {
                warmUp(pendingWarmUp);
                pendingWarmUp = null;
            }
            if (session.isInterrupted()) {
                session.err().println("interrupted: the real-thread run had not started");
                return null;
            }
            RealResult real = execute(Objects.requireNonNull(run), metrics);
            run = null;
            return new Comparison(real, simulate(RealProcedure.toSimulate(simulated, real)));
        } catch (RunFailedException e) {
            throw explained(e);
        } catch (UnsupportedGuestException e) {
            if (!session.isInterrupted()) {
                throw e;
            }
            // after Ctrl-C, the JVM exits before the usual handler could print this
            session.err().println("interrupted: " + e.getMessage());
            return null;
        }
    }

    private Scenario comparable(RealResult real) {
        return real.cryptography().comparable(simulated);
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

    private void warmUp(WarmUp pendingWarmUp) {
        String outcome;
        try (ConsoleProgress progress = session.progress("warming up", ConsoleProgress.Unit.TIME)) {
            outcome = RealProcedure.warmUp(pendingWarmUp, progress);
        }
        // collect the warm-up's garbage, so that it does not inflate the run's first pauses
        HeapUse.collected();
        session.status(outcome);
    }

    private RealResult execute(RealRun run, @Nullable MetricsServer metrics) {
        if (metrics != null) {
            metrics.follow(run);
        }
        boolean isLive = instruments.isSampled() && session.isInteractive();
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
            bounds.add(result.asRunResult(), windows, "seed " + seed);
            if (options.out != null) {
                RealFiles.writeMeasurements(options.out, run, result);
            }
            return result;
        }
    }

    private void report(Comparison comparison, Renderer renderer) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("latencyCorrelation", LatencyCorrelation.of(comparison.real()));
        fields.put("resourceMetrics", ResourceValues.of(comparison.real()));
        fields.put("leaks", Metrics.leaks(comparison.real()));
        ExtendedObject json = new ExtendedObject(renderer.json(comparison), fields);
        if (session.isJson()) {
            session.printJson(bounds.inJson(json));
            bounds.print(session.messages());
        } else {
            session.printText(
                    renderer.summary(comparison).thresholds(bounds), text -> renderer.print(comparison, text));
        }
        session.messages().flush();
        if (options.out != null) {
            RealFiles.writeResult(options.out, json);
        }
        session.writeReport(command -> renderer.page(comparable(comparison.real()), comparison, bounds, command));
        options.watch.write(onThreads.name(), instruments, session.messages());
    }

    private int exitCode(Comparison comparison) {
        boolean held = comparison.real().held() && comparison.virtual().result().held();
        if (!held || !bounds.areKept()) {
            return ExitCode.ofFailure(
                    CheckSummary.of(comparison.real().checks())
                            .plus(comparison.virtual().result().checks()),
                    session);
        }
        return session.isInterrupted() ? ExitCode.INTERRUPTED : ExitCode.HELD;
    }
}
