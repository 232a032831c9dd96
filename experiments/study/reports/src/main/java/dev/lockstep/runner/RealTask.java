package dev.lockstep.runner;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableMap;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.ExtendedObject;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.recording.Recorder;
import dev.lockstep.report.setup.SetUpText;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.Prediction;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.real.RealTimeLock;
import dev.lockstep.store.EarlierResults;
import dev.lockstep.study.real.RealFrames;
import dev.lockstep.study.real.RealOutcome;
import dev.lockstep.study.real.StoredRealRuns;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.JitSettling;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.sweep.RealProcedure;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.threshold.RunThreshold;
import dev.lockstep.threshold.Thresholds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Measures the cells of a grid on real threads, one run at a time, and then simulates each run. */
public final class RealTask implements StudyTask {

    /** How long the simulations may still run after a stop, so that the finished runs can be compared with them. */
    private static final Duration STOPPED_SIMULATIONS = Duration.ofSeconds(1);

    private final SweepPlan plan;
    private final List<String> metrics;
    private final RealSettings settings;
    private final @Nullable Path directory;
    private final MetricRegistry registry;
    private final List<RealCellRunner> runners;
    private final Thresholds thresholds;
    private final List<RealCell> cells = new ArrayList<>();
    private final IdentityHashMap<RealResult, List<RunThreshold>> thresholdsByRun = new IdentityHashMap<>();
    private int finishedRuns;
    private boolean hasPartialSimulation;
    /** The first error, which ends the measurements as Ctrl-C does. */
    private @Nullable Throwable error;

    private volatile boolean isStopped;
    private volatile long stopNanos;
    /** The thread that waits for other runs in this JVM. Guarded by {@code this}. */
    private @Nullable Thread waiting;

    /**
     * Validates every cell.
     *
     * @param metrics the names of the metrics that the user has requested
     * @param directory where to save the runs, or null
     */
    public RealTask(
            SweepPlan plan,
            List<String> metrics,
            List<String> thresholds,
            RealSettings settings,
            @Nullable Path directory) {
        this.plan = plan;
        this.metrics = metrics;
        this.settings = settings;
        this.directory = directory;
        this.registry = registry(plan);
        String option = settings.hint().apply("--threshold", "threshold");
        this.runners = plan.cells().stream()
                .map(cell -> RealCellRunner.prepare(cell, plan.seeds(), metrics, thresholds, settings))
                .toList();
        this.thresholds = Thresholds.parse(option, thresholds, registry);
        requireNoOtherGrid();
    }

    /** Returns the metrics that the cells of a plan have on real threads. */
    public static MetricRegistry registry(SweepPlan plan) {
        return plan.cells().stream()
                .map(cell -> MetricRegistry.ofReal(cell.scenario()))
                .reduce(MetricRegistry.common(), MetricRegistry::and);
    }

    /** The runs of an earlier grid could not be told from those of this one, and cannot be reproduced. */
    private void requireNoOtherGrid() {
        if (directory != null
                && plan.runs() > 1
                && Files.exists(RealFiles.ofCell(directory, plan.cells().get(0)))) {
            throw new InvalidInputException(settings.hint().apply("--out ", "saveTo=") + directory
                    + " must not contain the runs of another grid: choose a new directory");
        }
    }

    /** Each run is recorded together with its simulation, so there are twice as many. */
    @Override
    public Plan plan() {
        return new Plan(plan.name(), SetUpText.of(plan) + ", on real threads", plan.cells(), 2 * plan.runs());
    }

    @Override
    public boolean isRealTime() {
        return true;
    }

    @Override
    public Optional<Frame> tableColumns(List<String> names) {
        return Optional.of(RealFrames.columns(plan.cells(), registry, names, false));
    }

    @Override
    public Outcome run(RunLog log, EntryPoint entry) {
        if (directory == null) {
            runAlone(log, entry);
        } else {
            var _ = entry.locking(directory, lock -> {
                EarlierResults.copy(lock.directory(), plan.runs() == 1 ? RealFiles.NAMES : List.of(), entry::status);
                return runAlone(log, entry);
            });
        }
        if (cells.isEmpty()) {
            throwAnyError();
            throw new CancellationException("the experiment on real threads was interrupted");
        }
        String interruption = finishedRuns == plan.runs() && !hasPartialSimulation
                ? null
                : (error == null ? "interrupted: " : "stopped by an error: ")
                        + NumberFormats.countedOf(finishedRuns, plan.runs(), "run")
                        + (hasPartialSimulation ? ", and their simulations are incomplete" : "");
        return RealOutcome.ofGrid(plan, cells, interruption, thresholds, metrics, registry)
                .json(() -> json(interruption == null));
    }

    /** Throws the error that ended the grid, if there was one. Call this once the finished runs have been reported. */
    public void throwAnyError() {
        if (error != null) {
            Throwables.throwIfUnchecked(error);
        }
    }

    /** Takes a step whose failure must not cost the finished runs, and returns its result if it has one. */
    private <T> Optional<T> attempt(Supplier<T> step) {
        try {
            return Optional.of(step.get());
        } catch (RuntimeException | Error e) {
            error = Objects.requireNonNullElse(error, e);
            runners.forEach(RealCellRunner::stop);
            return Optional.empty();
        }
    }

    private void attemptTo(Runnable step) {
        var _ = attempt(() -> {
            step.run();
            return true;
        });
    }

    private List<RealCell> runAlone(RunLog log, EntryPoint entry) {
        Consumer<String> status = line -> entry.status(entry.hint("", "lockstep: ") + line);
        status.accept(expectedDuration());
        return RealTimeLock.exclusively(
                () -> {
                    status.accept(plan.name() + " waits for other runs on real threads in this JVM");
                    setWaiting(Thread.currentThread());
                },
                () -> {
                    setWaiting(null);
                    ProgressListener progress = log.takeProgress();
                    progress.reached(0, plan.runs(), 0);
                    runners.forEach(
                            runner -> attemptTo(() -> measure(runner, log, progress, entry.recorder(), status)));
                    // the simulations come last, so that the JIT compiler does not optimize the nodes for them
                    runners.stream()
                            .filter(runner -> !runner.results().isEmpty())
                            .forEach(runner -> cells.add(simulate(runner, progress, entry.recorder())));
                    return cells;
                });
    }

    private String expectedDuration() {
        Duration measured = runners.stream().map(RealCellRunner::duration).reduce(Duration.ZERO, Duration::plus);
        Duration warmUp = Duration.ofSeconds(JitSettling.MAX_SECONDS).multipliedBy(runners.size());
        return NumberFormats.counted(plan.runs(), "run") + " of " + plan.name() + " on real threads will take "
                + DurationText.format(measured)
                + (settings.warmUp() == null ? ", plus up to " + DurationText.format(warmUp) + " of warm-up" : "")
                + ", before the simulation";
    }

    private void measure(
            RealCellRunner runner, RunLog log, ProgressListener progress, Recorder recorder, Consumer<String> status) {
        Cell cell = runner.cell();
        runner.measure(thresholds, ProgressListener.polling(progress::poll), status, attempt -> {
            RealResult real = attempt.result();
            finishedRuns++;
            thresholds.add(real.asRunResult(), attempt.windows(), log.name(cell, real.seed()));
            recorder.add(cell.scenario(), cell.parameters(), real);
            recorder.thresholds(thresholds.latest());
            thresholdsByRun.put(real, thresholds.latest());
            if (directory != null) {
                if (plan.runs() > 1 && runner.results().size() == 1) {
                    RealFiles.writeScenario(directory, cell);
                }
                RealFiles.writeMeasurements(ofRun(directory, cell, real), attempt.pauses(), real);
            }
            progress.reached(finishedRuns, plan.runs(), 0);
        });
    }

    private RealCell simulate(RealCellRunner runner, ProgressListener progress, Recorder recorder) {
        Cell cell = runner.cell();
        List<Comparison> runs = new ArrayList<>();
        for (RealResult real : runner.results()) {
            ProgressListener polling = ProgressListener.polling(progress::poll);
            Optional<Prediction> simulated = attempt(() -> runner.simulate(real, polling, this::isOverdue));
            Prediction virtual = simulated.orElseGet(() -> runner.simulate(real, polling, () -> true));
            if (isOverdue() || simulated.isEmpty()) {
                hasPartialSimulation = true;
            } else {
                recorder.add(RealProcedure.toSimulate(cell.scenario(), real), cell.parameters(), virtual.result());
            }
            Comparison run = new Comparison(real, virtual);
            if (directory != null) {
                Path out = ofRun(directory, cell, real);
                attemptTo(() -> RealFiles.writeResult(
                        out,
                        new ExtendedObject(
                                RealFiles.json(run, real),
                                ImmutableMap.of(
                                        "parameters", cell.parameters(), StoredRealRuns.PLANNED_RUNS, plan.runs())),
                        Objects.requireNonNull(thresholdsByRun.get(real))));
            }
            runs.add(run);
        }
        return new RealCell(cell, runs, runner.notes());
    }

    /** A single run has the files of {@code real --out}. */
    private Path ofRun(Path out, Cell cell, RealResult real) {
        return plan.runs() == 1 ? out : RealFiles.ofCell(out, cell).resolve("seed-" + real.seed());
    }

    private Map<String, Object> json(boolean isComplete) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("scenario", plan.name());
        json.put("complete", isComplete);
        json.put("cells", cells.stream().map(RealTask::json).toList());
        json.put("thresholds", thresholds.outcomes());
        return json;
    }

    private static Map<String, Object> json(RealCell cell) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("cell", cell.cell().index());
        json.put("parameters", cell.cell().parameters());
        json.put("notes", cell.notes());
        json.put(
                "runs",
                cell.runs().stream().map(run -> RealFiles.json(run, run.real())).toList());
        return json;
    }

    private boolean isOverdue() {
        return isStopped && System.nanoTime() - stopNanos > STOPPED_SIMULATIONS.toNanos();
    }

    private synchronized void setWaiting(@Nullable Thread thread) {
        waiting = thread;
        if (isStopped && thread != null) {
            thread.interrupt();
        }
    }

    @Override
    public synchronized void stop() {
        stopNanos = System.nanoTime();
        isStopped = true;
        runners.forEach(RealCellRunner::stop);
        if (waiting != null) {
            waiting.interrupt();
        }
    }

    /** Returns the cells of the finished task that have a run. */
    public List<RealCell> cells() {
        return List.copyOf(cells);
    }
}
