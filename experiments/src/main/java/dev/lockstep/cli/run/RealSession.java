package dev.lockstep.cli.run;

import com.google.common.base.Throwables;
import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.Interruption;
import dev.lockstep.cli.Notes;
import dev.lockstep.cli.OutputFolder;
import dev.lockstep.cli.ProgressDisplay;
import dev.lockstep.cli.Terminal;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.page.Page;
import dev.lockstep.realtime.HeapUse;
import dev.lockstep.realtime.MachineLimitException;
import dev.lockstep.recording.Recorder;
import dev.lockstep.report.ResourceLines;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.Instruments;
import dev.lockstep.scenario.Prediction;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.RunFailedException;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.WarmUp;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.threshold.Thresholds;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A scenario in virtual time and on real threads, from the first line that is printed to the last file that is written. */
final class RealSession {

    private static final Duration LONGEST_WARM_UP = Duration.ofSeconds(30);

    private final Terminal terminal;
    private final RealOptions options;
    private final Scenario onThreads;
    private final Scenario simulated;
    private final long seed;
    private final boolean isForPeople;
    private final Thresholds bounds;
    private final Duration unmeasured;
    private final Instruments instruments;
    private final RealRun run;
    private final @Nullable WarmUp before;

    /** How a command tells of the result. */
    interface Telling {

        void print(Comparison comparison, PrintStream out);

        Record json(Comparison comparison);

        Page page(Scenario scenario, Comparison comparison, Thresholds bounds, String command);
    }

    /** Runs both and returns the exit code, or refuses them with an {@link InvalidInputException}. */
    static int carryOut(
            Terminal terminal, RealOptions options, Scenario onThreads, Scenario simulated, Telling telling) {
        // the port comes first: if it is in use, no folder is made
        try (MetricsServer metrics = options.watch.serve()) {
            return new RealSession(terminal, options, onThreads, simulated).carryOut(metrics, telling);
        }
    }

    private RealSession(Terminal terminal, RealOptions options, Scenario onThreads, Scenario simulated) {
        this.terminal = terminal;
        this.options = options;
        this.onThreads = onThreads;
        this.simulated = simulated;
        seed = options.seed.value();
        isForPeople = !options.json.isGiven();
        bounds = Thresholds.parse(options.thresholds.texts(), MetricRegistry.of(onThreads));
        unmeasured = options.times.unmeasured(onThreads);
        instruments = options.watch.instruments();
        if (options.out != null) {
            OutputFolder.prepare(options.out);
        }
        try {
            run = new RealRun(
                    onThreads,
                    seed,
                    options.machinery.forRun(onThreads, seed, terminal.err()),
                    unmeasured,
                    instruments);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
        before = options.times.warmsUpBefore()
                ? new WarmUp(
                        onThreads,
                        seed,
                        options.machinery.forWarmUp(terminal.err()),
                        LONGEST_WARM_UP,
                        options.watch.instruments())
                : null;
    }

    private int carryOut(@Nullable MetricsServer metrics, Telling telling) {
        PrintStream messages = options.json.messages(terminal);
        try (Interruption interruption = new Interruption(this::stop);
                Recorder recorder = options.history.begin(terminal, onThreads.name(), 2)) {
            if (isForPeople) {
                messages.println("seed " + seed + "   scenario " + onThreads.name() + "   real threads for "
                        + DurationText.format(onThreads.duration()));
            }
            if (metrics != null) {
                metrics.follow(run);
                messages.println("metrics at " + metrics.url());
            }
            Notes.print(List.of(onThreads), messages);
            messages.flush();
            Comparison comparison = compare(metrics, interruption);
            int exitCode = ExitCode.INTERRUPTED;
            if (comparison != null) {
                Map<String, String> parameters = RunKeeper.parameters(options.changes.assignments());
                recorder.add(simulated, parameters, comparison.virtual().result());
                recorder.add(onThreads, parameters, comparison.real());
                tell(comparison, telling, messages);
                exitCode = exitCode(comparison, interruption);
            }
            recorder.ended(exitCode, null);
            return exitCode;
        }
    }

    /** A disk that is full, or a machine that has no more threads, is no defect of ours: it is told in one line. */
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
        if (before != null) {
            before.stop();
        }
        run.stop();
    }

    /** Virtual time goes first, to be there to compare with if the run is ended early. Null if it was ended even before that. */
    private @Nullable Comparison compare(@Nullable MetricsServer metrics, Interruption interruption) {
        try {
            Prediction prediction = simulate(interruption);
            if (before != null) {
                warmUp(before);
            }
            if (!interruption.hasHappened()) {
                return new Comparison(execute(metrics), prediction);
            }
            terminal.err().println("interrupted: the run on threads had not begun");
        } catch (RunFailedException e) {
            if (!(e.getCause() instanceof CancellationException)) {
                throw explained(e);
            }
            terminal.err().println("interrupted: virtual time had not come to its end, and threads had not begun");
        }
        return null;
    }

    private Prediction simulate(Interruption interruption) {
        try (ProgressDisplay progress = ProgressDisplay.ofRun(terminal, isForPeople)) {
            return Prediction.of(simulated, seed, unmeasured, (nowNanos, endNanos, events) -> {
                if (interruption.hasHappened()) {
                    throw new CancellationException("told to end");
                }
                progress.reached(nowNanos, endNanos, events);
            });
        }
    }

    private void warmUp(WarmUp before) {
        WarmUp.Outcome outcome;
        try (ProgressDisplay progress = ProgressDisplay.ofWarmUp(terminal, isForPeople)) {
            outcome = before.execute(progress);
        }
        // or the first pauses of the run are spent on what the warm-up has left
        HeapUse.collected();
        if (isForPeople) {
            String end = outcome.isCalm() ? "until the JVM had compiled" : "and the JVM still compiles";
            terminal.out().printf(Locale.ROOT, "warmed up for %.1f s, %s%n", outcome.seconds(), end);
            terminal.out().flush();
        }
    }

    private RealResult execute(@Nullable MetricsServer metrics) {
        boolean isLive = isForPeople && instruments.isSampled() && terminal.isInteractive();
        try (LiveView view = new LiveView(terminal.err(), onThreads.duration());
                ProgressDisplay progress = ProgressDisplay.ofRealRun(terminal, isForPeople && !isLive)) {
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
            return run.execute(progress);
        }
    }

    private void tell(Comparison comparison, Telling telling, PrintStream messages) {
        bounds.add(comparison.real().asRunResult(), "seed " + seed);
        if (isForPeople) {
            telling.print(comparison, terminal.out());
            bounds.print(terminal.out());
        } else {
            terminal.out().println(LockstepMapper.json().write(telling.json(comparison)));
        }
        terminal.out().flush();
        Path out = options.out;
        if (out != null) {
            AtomicFiles.write(out.resolve("run.json"), LockstepMapper.json().write(telling.json(comparison)));
            AtomicFiles.write(
                    out.resolve("resources.csv"),
                    String.join("\n", ResourceLines.of(comparison.real().samples())) + "\n");
            AtomicFiles.write(
                    out.resolve("pauses.yaml"),
                    run.pauses()
                            .map(pauses -> LockstepMapper.yaml().write(Map.of("pauses", pauses)))
                            .orElse("pauses: null # none was recorded\n"));
        }
        options.report.write(command -> telling.page(simulated, comparison, bounds, command), messages);
        options.watch.write(onThreads.name(), instruments, messages);
        messages.flush();
    }

    private int exitCode(Comparison comparison, Interruption interruption) {
        boolean held = comparison.real().held() && comparison.virtual().result().held();
        if (!held || !bounds.areKept()) {
            return ExitCode.FAILED;
        }
        return interruption.hasHappened() ? ExitCode.INTERRUPTED : ExitCode.HELD;
    }
}
