package dev.lockstep.sweep;

import dev.lockstep.check.FailedCode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.engine.ClusterMemory;
import dev.lockstep.scenario.progress.RunCost;
import dev.lockstep.scenario.progress.WorkMeter;
import dev.lockstep.store.LockstepVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes a sweep once. Runs execute in parallel, and the thread that calls {@link #run} receives their results in grid order.
 */
@SuppressWarnings("ReferenceEquality")
public final class SweepExecution {

    /**
     * The submission window for remote runs, where the worker count is not known in advance. Workers beyond this number
     * would be idle.
     */
    private static final int REMOTE_WINDOW = 4_096;

    private final SweepPlan plan;
    private final IntSupplier slots;
    private volatile int workers;
    private volatile RunExecutor executor;
    private final int window;
    private final RepeatedCells repeated;
    private final EarlyRuns early = new EarlyRuns(this::executeEarly);
    private final String version = LockstepVersion.current();
    private final Map<String, Integer> storedRunsByVersion = new TreeMap<>();
    private CellStopping stopping = CellStopping.NEVER;
    private List<String> gated = List.of();
    private @Nullable KeptRuns stored;
    private SweepSink sink = SweepSink.NONE;
    private ProgressListener earliest = ProgressListener.NONE;
    private WorkMeter work = new WorkMeter();
    /**
     * The index of the first run that was not restored from storage. Unknown until all stored runs have been reported.
     */
    private int firstNew;

    /** Runs before this index have been reported or skipped. */
    private volatile int next;

    /** The index of the earliest failed run. Later runs are not needed. */
    private final AtomicInteger lastNeeded = new AtomicInteger(Integer.MAX_VALUE);

    private volatile boolean isStopped;
    private volatile @Nullable SweepExecution firstRuns;
    private double totalCpuSeconds;

    SweepExecution(SweepPlan plan, int workers, RunExecutor executor) {
        this(
                plan,
                () -> workers,
                OrderedExecutor.WINDOW_PER_WORKER * Math.max(1, Math.min(workers, plan.runs())),
                executor);
    }

    private SweepExecution(SweepPlan plan, IntSupplier slots, int window, RunExecutor executor) {
        this.plan = plan;
        this.repeated = new RepeatedCells(plan.cells());
        this.executor = executor;
        this.slots = () -> Math.min(slots.getAsInt(), Math.min(window, plan.runs()));
        this.workers = this.slots.getAsInt();
        this.window = window;
    }

    /** Returns the plan that this execution runs. */
    public SweepPlan plan() {
        return plan;
    }

    /** Returns a local execution whose runs also record the added metrics of a selection. Call this before any other setting. */
    @Internal
    public SweepExecution measuring(MetricSelection selection) {
        return selection.extendsRuns() ? of(plan.measuring(selection)) : this;
    }

    /** Returns the metrics of the plan, with the resources of any cells that run in real time. */
    @Internal
    public MetricRegistry metrics() {
        return isReal()
                ? plan.cells().stream()
                        .map(cell -> MetricRegistry.ofReal(cell.scenario()))
                        .reduce(plan.metrics(), MetricRegistry::and)
                : plan.metrics();
    }

    /** Returns a simulated execution of the same cells with other seeds. Call this before any other setting except the metrics. */
    @Internal
    public SweepExecution withSeeds(Seeds seeds, int parallel) {
        return new SweepExecution(
                new SweepPlan(plan.base(), plan.axes(), seeds, plan.cells(), plan.alone(), plan.choice(), plan.shard()),
                parallel,
                executor);
    }

    /** Returns a local execution of another plan, with the same workers and preparation. */
    SweepExecution of(SweepPlan other) {
        SweepExecution execution = new SweepExecution(other, workers, executor);
        execution.work = work;
        return execution;
    }

    /** Returns the number of workers: the requested number, capped at the number of runs. */
    public int workers() {
        return workers;
    }

    /**
     * Stops the sweep. Runs in progress are cancelled; the runs that precede them in grid order are still reported. May
     * be called from any thread.
     */
    public void stop() {
        isStopped = true;
        Optional.ofNullable(firstRuns).ifPresent(SweepExecution::stop);
        executor.stop();
    }

    /**
     * Executes the runs before an index on the workers of this execution, which can still be run afterwards.
     *
     * @throws CancellationException if this execution is stopped before they have ended
     */
    void runFirst(int end, SweepSink sink) {
        // a method reference does not pass on the stop with which every execution ends
        SweepExecution first = new SweepExecution(plan, slots, window, executor::carryOut);
        first.stopping = stopping.restarted();
        first.lastNeeded.set(end - 1);
        firstRuns = first;
        if (!isStopped) {
            var _ = first.run(sink);
        }
        if (isStopped || first.next < end) {
            throw new CancellationException("interrupted");
        }
    }

    /** Executes some runs in parallel, and passes them to the consumer only. This execution can still be run afterwards. */
    void sample(Collection<Integer> indexes, Consumer<SweepRun> consumer) {
        try (OrderedExecutor<SweepRun> pool = new OrderedExecutor<>("sweep-worker", Math.max(1, workers))) {
            ProgressListener progress = ProgressListener.cancellingWhen(
                    () -> isStopped || Thread.currentThread().isInterrupted());
            for (int index : indexes) {
                pool.submit(() -> executor.carryOut(index, plan.cellOf(index), plan.seedOf(index), 0, progress));
            }
            while (pool.pending() > 0) {
                consumer.accept(pool.takeUnless(() -> isStopped));
            }
        }
    }

    /** Returns an execution of a plan that has been read from a directory, with a worker for each core. */
    static SweepExecution onAllCores(SweepPlan plan) {
        return new SweepExecution(plan, Runtime.getRuntime().availableProcessors(), RunExecutor.of(plan));
    }

    /** Returns an execution of the same plan on remote workers. */
    @Internal
    public SweepExecution on(RunPlace place) {
        return new SweepExecution(plan, place::slots, REMOTE_WINDOW, new RemoteRuns(place, plan));
    }

    /**
     * Passes each run to {@code preparation} on its worker, before it begins. That does not include runs which are stored,
     * remote or started by an experiment. Call this at most once.
     */
    @Internal
    public SweepExecution preparing(Consumer<Run> preparation) {
        if (executor == RunExecutor.SIMULATED) {
            executor = RunExecutor.simulating(preparation);
        }
        return this;
    }

    /** Passes the position of the earliest unfinished run to {@link ProgressListener#pollAt}, on its worker. */
    @Internal
    public SweepExecution following(ProgressListener listener) {
        earliest = listener;
        return this;
    }

    /** Plans the runs in a meter, with a number of further ones in executions that derive from this, and reports them to it. */
    @Internal
    public SweepExecution metering(WorkMeter meter, long furtherRuns) {
        work = meter;
        double scale = 1 + (double) furtherRuns / plan.runs();
        for (int index = 0; index < plan.runs(); index = plan.endOfCell(index)) {
            meter.plan(RunCost.of(plan.cellOf(index).scenario()), scale * (plan.endOfCell(index) - index));
        }
        return this;
    }

    /** Names the metrics that thresholds apply to. Stored runs that lack one, or define it differently, are measured again. */
    @Internal
    public SweepExecution gating(List<String> metrics) {
        gated = List.copyOf(metrics);
        return this;
    }

    List<String> gated() {
        return gated;
    }

    /** Sets a stopping rule. Once the rule is satisfied for a cell, the cell's remaining seeds are skipped. */
    @Internal
    public SweepExecution stoppingCells(CellStopping rule) {
        stopping = rule;
        return this;
    }

    /**
     * Returns the run with the given index, executing it on the calling thread if necessary. The sweep later reuses the
     * result.
     *
     * @throws SweepFailedException if the run throws an exception other than a violation
     */
    @Internal
    public SweepRun early(int index) {
        try {
            return early.runNow(index);
        } catch (SweepFailedException e) {
            throw unwrapped(e);
        }
    }

    /** Executes some runs in parallel, which the sweep later reuses. If it is stopped, the consumer may receive fewer. */
    @Internal
    public void early(List<Integer> indexes, Consumer<SweepRun> consumer) {
        OrderedExecutor<SweepRun> pool = new OrderedExecutor<>("sweep-worker", workers);
        try {
            indexes.forEach(index -> pool.submit(() -> early(index)));
            indexes.forEach(index -> consumer.accept(pool.take()));
        } catch (RuntimeException e) {
            if (!isStopped) {
                stop();
                throw e;
            }
        } finally {
            pool.closeAndWait();
        }
    }

    /** Reports these runs of its plan instead of executing them again. */
    @Internal
    public SweepExecution reusing(List<SweepRun> runs) {
        runs.forEach(early::add);
        return this;
    }

    /** A library or link model that cannot be simulated is bad input, not a defect in one run. */
    private static RuntimeException unwrapped(SweepFailedException failure) {
        return Objects.requireNonNullElse(FailedCode.rejection(failure), failure);
    }

    /** Rejects a cell that cannot fit the heap now, instead of after the cells before it. Remote and stored runs need none. */
    @Internal
    public void requireHeap() {
        if (stored == null && !(executor instanceof RemoteRuns)) {
            for (int run = 0; run < plan.runs(); run = plan.endOfCell(run)) {
                new ClusterMemory(plan.cellOf(run).scenario()).require();
            }
        }
    }

    /** Resumes from stored runs. They are reported like new runs but are not executed again. */
    @Internal
    public SweepExecution goingOnFrom(KeptRuns runs) {
        stored = runs;
        firstNew = Integer.MAX_VALUE;
        runs.ahead().forEach(early::add);
        return this;
    }

    /** Returns the full result of a run on real threads or processes, once. It is empty for a simulated run. */
    @Internal
    public Optional<RealResult> takeReal(SweepRun run) {
        return executor instanceof RealArms arms ? arms.take(run.index()) : Optional.empty();
    }

    /** Returns whether the runs are on real threads or processes, and therefore do not repeat. */
    boolean isReal() {
        return executor instanceof RealArms;
    }

    /** Returns whether all runs are simulations in this process, which leave nothing behind if it exits. */
    @Internal
    public boolean isSimulatedLocally() {
        return !(isReal() || executor instanceof RemoteRuns);
    }

    /** Returns whether a reported run is new, as opposed to restored from a stored row. */
    @Internal
    public boolean isNew(SweepRun run) {
        return run.index() >= firstNew;
    }

    /** Returns the version that executed the run being reported. */
    String versionOf(SweepRun run) {
        return stored == null || isNew(run) ? version : stored.version();
    }

    /** Returns the description of the sweep whose stored runs this execution reports. */
    Optional<StoredSweep> storedSweep() {
        return Optional.ofNullable(stored).map(KeptRuns::sweep);
    }

    /** Returns a note for each other version whose stored runs are part of the result. Call after {@link #run}. */
    @Internal
    public List<String> versionNotes() {
        String revision = storedSweep()
                .filter(StoredSweep::isOfOtherRevision)
                .map(sweep -> ", in " + RuntimeRevision.text(sweep.revisions()))
                .orElse("");
        return storedRunsByVersion.entrySet().stream()
                .filter(runs -> !runs.getKey().equals(version) || hasOutdatedRuns())
                .map(runs -> "note: lockstep " + runs.getKey() + " ran " + runs.getValue()
                        + " of these runs" + revision
                        + "; its protocols, checks and metric definitions may differ from the current ones")
                .toList();
    }

    /** Returns the runtime revisions of the runs that this execution reports. */
    @Internal
    public List<Integer> revisions() {
        return storedSweep().map(StoredSweep::revisions).orElse(List.of(RuntimeRevision.LATEST));
    }

    private boolean hasOutdatedRuns() {
        return stored != null && stored.sweep().isOutdated(plan);
    }

    /**
     * Runs the sweep until it completes, {@link #stop} is called, or the calling thread is interrupted.
     *
     * @param sink receives each run; an exception from the sink ends the sweep and is propagated
     * @throws SweepFailedException for the first run in grid order that throws an exception other than a violation; all
     *     earlier runs have been reported
     */
    public SweepResult run(SweepSink sink) {
        return run(sink, cell -> ProgressListener.NONE);
    }

    /**
     * Like {@link #run(SweepSink)}, but also reports the progress of runs that execute with no other run in parallel.
     *
     * @param sink receives each run; an exception from the sink ends the sweep and is propagated
     * @param progressListeners supplies the progress listener for such a run; both are called on a worker thread
     * @throws SweepFailedException for the first run in grid order that throws an exception other than a violation; all
     *     earlier runs have been reported
     */
    public SweepResult run(SweepSink sink, Function<Cell, ProgressListener> progressListeners) {
        this.sink = sink;
        SweepSummary summary = new SweepSummary(plan);
        SweepCpuMeter cpu = new SweepCpuMeter();

        for (int row = 0; stored != null && row < stored.count() && !isStopped; row++) {
            SweepRun run = stored.next(next);
            work.skip(RunCost.of(run.cell().scenario()));
            next = report(run, summary, cpu);
            storedRunsByVersion.merge(stored.version(), 1, Integer::sum);
        }
        firstNew = next;
        if (next < plan.runs() && !isStopped && hasOutdatedRuns()) {
            throw new InvalidInputException("--until now requires more runs than this sweep of an earlier release has:"
                    + " resume it once more to repeat and continue it");
        }

        OrderedExecutor<Optional<SweepRun>> pool = new OrderedExecutor<>("sweep-worker", Math.max(1, workers));
        try {
            while (next < plan.runs()) {
                fillWindow(pool, progressListeners);
                SweepRun run = take(pool);
                if (run == null) {
                    break;
                }
                next = report(run, summary, cpu);
                pool.discard(next - run.index() - 1);
            }
        } catch (SweepFailedException e) {
            throw unwrapped(e);
        } finally {
            stop();
            pool.closeAndWait();
        }
        SweepResult result = summary.result(Collections.max(revisions()));
        totalCpuSeconds = cpu.totalSeconds();
        return result;
    }

    /**
     * Returns the CPU time of this process during {@link #run}, or that of the new runs if it is greater, plus that of the stored
     * runs. Call after {@link #run}.
     */
    @Internal
    public double totalCpuSeconds() {
        return totalCpuSeconds;
    }

    /** Returns the next run in grid order, or null if the sweep was stopped or interrupted before that run ended. */
    private static @Nullable SweepRun take(OrderedExecutor<Optional<SweepRun>> pool) {
        try {
            return pool.take().orElse(null);
        } catch (CancellationException interrupted) {
            return null;
        }
    }

    /** Reports a run and returns the index of the next one that is needed. */
    private int report(SweepRun run, SweepSummary summary, SweepCpuMeter cpu) {
        sink.completed(run);
        summary.add(run);
        cpu.addRun(repeated.cpuSecondsOf(run), isNew(run));
        int following = run.index() + 1;
        if (!stopping.isEnough(run)) {
            return following;
        }
        int end = plan.endOfCell(run.index());
        summary.skip(end - following);
        return end;
    }

    /** Submits runs up to the end of the window. A run that must execute alone waits until all earlier ones are reported. */
    private void fillWindow(
            OrderedExecutor<Optional<SweepRun>> pool, Function<Cell, ProgressListener> progressListeners) {
        // the machines of a cluster register one by one
        int targetWorkers = Math.max(workers, slots.getAsInt());
        workers = targetWorkers;
        pool.growTo(targetWorkers);
        int end = Math.max(next + 1, Math.min(next + window, plan.concurrentRuns()));
        List<Callable<Optional<SweepRun>>> tasks = new ArrayList<>();
        for (int index = next + pool.pending(); index < end; index++) {
            tasks.add(new Task(index, pool, progressListeners));
        }
        pool.submitAll(tasks);
    }

    private boolean isSkipped(int index) {
        return isStopped || index < next || index > lastNeeded.get();
    }

    /** One run. Its result is empty if it is no longer needed. */
    private final class Task implements Callable<Optional<SweepRun>> {
        private final int index;
        private final OrderedExecutor<?> pool;
        private final Function<Cell, ProgressListener> progressListeners;

        /** Set by the first task of a batch, which runs on the same worker. */
        private @Nullable RunExecutor batch;

        Task(int index, OrderedExecutor<?> pool, Function<Cell, ProgressListener> progressListeners) {
            this.index = index;
            this.pool = pool;
            this.progressListeners = progressListeners;
        }

        @Override
        public Optional<SweepRun> call() {
            if (isSkipped(index)) {
                return Optional.empty();
            }
            try {
                return early.take(index).or(() -> isSkipped(index) ? Optional.empty() : Optional.of(execute()));
            } catch (SweepFailedException e) {
                if (isSkipped(index)) {
                    return Optional.empty();
                }
                // with a stopping rule, earlier runs may still make this one unnecessary
                if (stopping == CellStopping.NEVER) {
                    lastNeeded.accumulateAndGet(index, Math::min);
                }
                throw e;
            }
        }

        private SweepRun execute() {
            return plan.isAlone(index)
                    ? executeAlone(index, pool.worker(), progressListeners.apply(plan.cellOf(index)))
                    : executeWith(batch != null ? batch : startBatch(), index, pool.worker(), cancelWhenSkipped(index));
        }

        private RunExecutor startBatch() {
            List<Task> tasks = new ArrayList<>(List.of(this));
            pool.reserve(executor.batchSize()).forEach(task -> tasks.add((Task) task));
            RunExecutor started = executor.batch(
                    early.notStarted(tasks.stream().map(task -> task.index).toList()));
            tasks.forEach(task -> task.batch = started);
            return started;
        }
    }

    private SweepRun executeEarly(int index) {
        return executeWith(executor, index, 0, cancelWhenSkipped(index));
    }

    private SweepRun executeWith(RunExecutor runner, int index, int worker, ProgressListener progress) {
        Cell cell = plan.cellOf(index);
        long seed = plan.seedOf(index);
        ProgressListener position = ProgressListener.atEveryPosition((nowNanos, endNanos, events) -> {
            if (index == next) {
                earliest.pollAt(nowNanos, endNanos, events);
            }
        });
        WorkMeter.Part part = work.begin(RunCost.of(cell.scenario()));
        ProgressListener all = ProgressListener.both(progress, ProgressListener.both(part.listener(), position));
        try {
            Supplier<SweepRun> execution = () -> runner.carryOut(index, cell, seed, worker, all);
            SweepRun run = runner == RunExecutor.SIMULATED && !plan.isAlone(index)
                    ? repeated.run(index, cell, seed, worker, execution)
                    : execution.get();
            part.finish();
            sink.ended(run);
            return run;
        } catch (RuntimeException | Error e) {
            // Errors such as OutOfMemoryError must also reach the thread that waits for this run.
            throw new SweepFailedException(cell, seed, e);
        }
    }

    private SweepRun executeAlone(int index, int worker, ProgressListener progressListeners) {
        HeapSampler heap = new HeapSampler();
        ProgressListener all =
                ProgressListener.both(cancelWhenSkipped(index), ProgressListener.both(heap, progressListeners));
        return executeWith(executor, index, worker, all).withHeap(heap.use());
    }

    /** Returns a listener that cancels the run once its result is no longer needed. */
    private ProgressListener cancelWhenSkipped(int index) {
        return ProgressListener.cancellingWhen(() -> isSkipped(index));
    }
}
