package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import dev.lockstep.store.DirectoryLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a finished sweep under the alternatives of its fitted costs, once. These runs form a sweep of their own, so the cells,
 * files and fingerprint of the first do not depend on them.
 */
@Internal
public final class FitSweep {

    private static final String DIRECTORY = "fits";

    private final SweepExecution best;

    private final FitCells cells;
    private volatile @Nullable SweepExecution running;
    private volatile boolean isStopped;
    private @Nullable SweepResult result;

    /** Prepares the runs. There are none for a shard, which lacks some seeds of each cell, or on other machines. */
    public FitSweep(SweepExecution best, boolean isWanted) {
        this.best = best;
        boolean isEnabled =
                isWanted && best.isSimulatedLocally() && best.plan().shard().equals(Shard.WHOLE);
        this.cells = new FitCells(isEnabled ? best.plan().cells() : List.of());
    }

    /** Returns the directory of the runs that a stored sweep has under alternative fits, if it has any. */
    public static Optional<Path> storedIn(Path directory) {
        return Optional.of(directory.resolve(DIRECTORY))
                .filter(fits -> Files.exists(fits.resolve(SweepFolder.SWEEP_JSON)));
    }

    public FitCells cells() {
        return cells;
    }

    /** Returns the number of additional runs, before a stopping rule applies. */
    public long runs() {
        return (long) cells.alternatives().size() * best.plan().seeds().count();
    }

    /** Starts or resumes the first sweep in a directory that the caller has locked and will release. */
    public SweepFolder open(DirectoryLock lock, boolean isResumed, Consumer<String> status) {
        if (!isResumed) {
            return SweepFolder.create(lock, best.plan());
        }
        boolean lacksRuns =
                runs() > 0 && !SweepFolder.isFinished(lock.directory().resolve(DIRECTORY));
        return SweepFolder.resume(lock, best, lacksRuns, status);
    }

    /** Stops both sweeps, from any thread. */
    public void stop() {
        isStopped = true;
        best.stop();
        Optional.ofNullable(running).ifPresent(SweepExecution::stop);
    }

    public boolean isComplete() {
        return runs() == 0 || (result != null && result.isComplete());
    }

    /**
     * Runs the alternatives with the seeds that each cell has used, and returns the first result with their checks added.
     *
     * @param directory that of the first sweep, or null if it is not saved
     */
    public SweepResult runAfter(
            SweepResult first, @Nullable Path directory, boolean isResumed, Consumer<String> status, SweepSink sink) {
        if (runs() == 0 || !first.isComplete()) {
            return first;
        }
        SweepExecution execution = prepare(first);
        running = execution;
        if (isStopped) {
            return first;
        }
        SweepResult others;
        if (directory == null) {
            others = execution.run(sink);
        } else {
            boolean isCurrent = !StoredSweep.read(directory).isOutdated(best.plan());
            try (DirectoryLock lock = DirectoryLock.acquire(directory.resolve(DIRECTORY));
                    SweepFolder files = isResumed
                            ? SweepFolder.resume(lock, execution, isCurrent, status)
                            : SweepFolder.create(lock, execution.plan())) {
                others = execution.run(files.saving(execution, isResumed, status, sink));
                files.finish(others);
            }
        }
        result = others;
        return withChecksOf(others, first);
    }

    private SweepExecution prepare(SweepResult first) {
        SweepPlan plan = best.plan();
        List<Axis> axes = new ArrayList<>(plan.axes());
        axes.add(new Axis(
                FitCells.FIT,
                cells.alternatives().stream().map(FitCells::label).distinct().toList()));
        SweepExecution execution = best.of(
                new SweepPlan(plan.base(), axes, plan.seeds(), cells.alternatives(), 0, plan.choice(), Shard.WHOLE));
        return first.leftOut() == 0
                ? execution
                : execution.stoppingCells(run -> run.index() % plan.seeds().count() + 1L
                        == first.cells().get(cells.reported(run.cell()).index()).runs());
    }

    private SweepResult withChecksOf(SweepResult others, SweepResult first) {
        Stream<FailedRun> failures = others.failures().stream()
                .map(run -> new FailedRun(cells.reported(run.cell()), run.seed(), run.violation()));
        Stream<UndecidedRun> undecided = others.undecidedRuns().stream()
                .map(run -> new UndecidedRun(cells.reported(run.cell()), run.seed(), run.checks()));
        return new SweepResult(
                first.plan(),
                first.runs(),
                first.cells(),
                first.failed() + others.failed(),
                Stream.concat(first.failures().stream(), failures)
                        .limit(SweepSummary.MAX_LISTED)
                        .toList(),
                first.fingerprint(),
                first.cpuSeconds(),
                first.undecided() + others.undecided(),
                Stream.concat(first.undecidedRuns().stream(), undecided)
                        .limit(SweepSummary.MAX_LISTED)
                        .toList(),
                first.leftOut(),
                first.checks().merge(others.checks()),
                first.runtimeRevision());
    }

    /** Returns the range of a metric in a cell of the first sweep. */
    public FitRange range(CellResult cell, String metric) {
        SweepResult others = result;
        return cells.range(
                cell.cell(),
                metric,
                value(cell, metric),
                other -> others == null || others.cells().get(other.index()).runs() < cell.runs()
                        ? FitRange.Value.absent("runs are missing")
                        : value(others.cells().get(other.index()), metric));
    }

    private static FitRange.Value value(CellResult cell, String metric) {
        if (cell.violations() > 0) {
            return FitRange.Value.FAILED;
        }
        Estimate estimate = cell.measures().get(metric);
        return estimate == null
                ? FitRange.Value.absent("not measured in every run")
                : new FitRange.Value(estimate, null);
    }
}
