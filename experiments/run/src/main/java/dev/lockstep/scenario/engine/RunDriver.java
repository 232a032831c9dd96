package dev.lockstep.scenario.engine;

import com.google.common.primitives.Longs;
import dev.lockstep.check.Undecided;
import dev.lockstep.control.ControllerConfig;
import dev.lockstep.execution.CompilerDirectives;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.kernel.RunAhead;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.kernel.StopReason;
import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.measure.window.WindowListener;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.results.WindowCosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Advances a run to its end, on several threads where that cannot change the result.
 *
 * <p>A long run {@linkplain RunAhead runs ahead}. If anything fails there, the run is rebuilt and repeated,
 * sequentially from shortly before the failure, so that it ends at the same event and in the same state as on one
 * thread. A run that the caller observes or modifies cannot be repeated, and stays sequential.
 */
final class RunDriver {
    /** The number of progress reports per run. The intervals of a {@code MachineSeries} end with a slice. */
    private static final int SLICES = 200;

    /** Events between polls of the listener: a few milliseconds of work. */
    static final int POLL_EVENTS = 4_096;

    /** Shorter runs gain nothing from threads, and would pay for the repetition of a failure. */
    private static final long LONG_RUN_EVENTS = 1 << 18;

    /** A single cluster begins to look for a spare core earlier, because that takes a while. */
    private static final long LONG_CLUSTER_EVENTS = 1 << 16;

    /** A round is worth a second thread only if it has at least {@code LONG_RUN_EVENTS} divided by this many events. */
    private static final int ROUNDS_OF_LONG_RUN = 64;

    private final Supplier<WiredSimulation> factory;
    private final Scenario scenario;
    private final RunWindows windows = new RunWindows();
    private final List<RunRecorder> samplers = new ArrayList<>();
    private @Nullable WiredSimulation wired;

    private int threads = OrderedExecutor.isWorker() ? 1 : Runtime.getRuntime().availableProcessors();
    private boolean isLikelyToFail;
    private long longRunEvents = LONG_RUN_EVENTS;
    private double otherCpuSeconds;

    private volatile @Nullable String whyInOrder;
    private volatile @Nullable Thread executing;
    private @Nullable RunAhead ahead;

    private int slice;

    /** When the load is sampled next. The times are fixed, so that no verdict depends on the number of threads. */
    private long loadSampleNanos;

    /** During a repetition, the number of slices that the first attempt has reported; otherwise 0. */
    private int reportedSlices;

    /** During a repetition, the time up to which the first attempt had no failure; otherwise 0. */
    private long verifiedNanos;

    /** During a repetition, the exception of the first attempt. */
    private @Nullable Throwable failure;

    private boolean measuresMemoryAlways;

    /** Builds the run. The supplier is called again to repeat it. */
    RunDriver(Supplier<WiredSimulation> factory) {
        this.factory = factory;
        this.wired = factory.get();
        this.scenario = wired.components().scenario();
        this.whyInOrder = obstacle(wired).orElse(null);
    }

    private static Optional<String> obstacle(WiredSimulation wired) {
        if (wired.leaks() != null) {
            return Optional.of("checks.leaks samples all nodes together");
        }
        List<ControllerConfig> controllers = wired.components().scenario().controllers();
        if (controllers != null && controllers.stream().anyMatch(ControllerConfig.Custom.class::isInstance)) {
            // it may have state or side effects, so a repetition must not call it again
            return Optional.of("it has a custom controller");
        }
        return wired.partitions().obstacle().or(wired.delivery()::obstacle);
    }

    Scenario scenario() {
        return scenario;
    }

    WiredSimulation wired() {
        return Objects.requireNonNull(wired);
    }

    void listen(WindowListener listener) {
        if (wired().simulation().events() > 0) {
            throw new IllegalStateException("windows must be requested before the run begins");
        }
        windows.add(listener, wired().components());
    }

    /** Skips no inspection of the memory limits, also if the run is repeated. */
    void measureMemoryAlways() {
        measuresMemoryAlways = true;
        wired().memoryLimits().measureAlways();
    }

    /** Pauses wherever a recorder needs a sample. The run must stay in order. */
    void pauseFor(RunRecorder recorder) {
        samplers.add(recorder);
    }

    void threads(int count) {
        threads = count;
    }

    /** Keeps a single cluster on one thread, which is faster than repeating it after a failure. */
    void likelyToFail() {
        isLikelyToFail = true;
    }

    /**
     * Sets the number of events after which the run runs ahead, for tests. With 0 it does so even if no core is free.
     */
    void longRunEvents(long events) {
        longRunEvents = events;
    }

    /** Returns the CPU time of threads other than the executing one. */
    double otherCpuSeconds() {
        return otherCpuSeconds;
    }

    /** Returns why the run stays on one thread regardless of its length, if it does. */
    Optional<String> whyInOrder() {
        return Optional.ofNullable(whyInOrder);
    }

    /**
     * Executes the rest of the run sequentially.
     *
     * @throws RunAhead.Aborted if called from a progress listener, and a deferred observer fails while it catches up
     */
    void stayInOrder(String reason) {
        if (whyInOrder == null) {
            whyInOrder = reason;
        }
        if (Thread.currentThread().equals(executing)) {
            verifiedNanos = 0;
            settle();
        }
    }

    /**
     * Runs to the end.
     *
     * @param supervisor runs a task on a worker thread, and watches its callbacks
     * @throws RunAhead.Aborted if running ahead failed; the caller must then {@link #rewind} and call this method again
     */
    StopReason advance(ProgressListener progress, Consumer<Runnable> supervisor) {
        Simulation simulation = wired().simulation();
        long endNanos = scenario.duration().toNanos();
        RunWorkers workers = new RunWorkers(threads, longRunEvents / ROUNDS_OF_LONG_RUN, supervisor);
        SpareCore spareCore = SpareCore.ofJvm(workers::cpuSeconds);
        executing = Thread.currentThread();
        loadSampleNanos = wired().checks().needsLoad()
                ? simulation.nowNanos() + wired().checks().load().intervalNanos()
                : Long.MAX_VALUE;
        try (workers) {
            for (slice = 1; slice <= SLICES; slice++) {
                runSlice(
                        slice > reportedSlices ? progress : ProgressListener.polling(progress::poll),
                        workers,
                        spareCore);
                if (simulation.stopReason() == StopReason.STOPPED) {
                    break;
                }
            }
            settle();
            catchUpChecker(progress);
            if (wired().checks().needsLoad()) {
                wired().checks().load().sample();
            }
            sampleFinalPhase(simulation);
            StopReason reason = simulation.run();
            reportUnreproducedFailure(reason);
            if (reason == StopReason.STOPPED) {
                wired().checks().stoppedEarly();
            }
            windows.finish(
                    reason == StopReason.STOPPED || reason == StopReason.EVENT_LIMIT
                            ? simulation.nowNanos()
                            : endNanos);
            return reason;
        } finally {
            executing = null;
            otherCpuSeconds += workers.cpuSeconds();
        }
    }

    private void runSlice(ProgressListener progress, RunWorkers workers, SpareCore spareCore) {
        Simulation simulation = wired().simulation();
        long endNanos = scenario.duration().toNanos();
        while (!advanceInSlice(workers, spareCore)) {
            progress.pollAt(simulation.nowNanos(), endNanos, simulation.events());
            catchUpChecker(progress);
        }
        catchUpChecker(progress);
        if (ahead == null || !ahead.needsSettling()) {
            // otherwise some operations have not been delivered yet
            windows.advanceTo(simulation.nowNanos());
        }
        wired().sample();
        progress.reached(simulation.nowNanos(), endNanos, simulation.events());
    }

    private void catchUpChecker(ProgressListener progress) {
        wired().components().streamedCheck().ifPresent(check -> check.catchUpIfNeeded(progress::poll));
    }

    /** Does a bounded amount of work, and returns whether the end of the slice was reached. */
    private boolean advanceInSlice(RunWorkers workers, SpareCore spareCore) {
        Simulation simulation = wired().simulation();
        long endNanos = scenario.duration().toNanos();
        // The slices are the same with or without a listener, so that listening does not change the run. A window of
        // partitions may already have passed the end of this one.
        long targetNanos = Math.max(simulation.nowNanos(), slice == SLICES ? endNanos : endNanos / SLICES * slice);
        CompilerDirectives.ofJvm().installIfLong(simulation.events(), simulation.nowNanos(), endNanos);
        if (whyInOrder == null && ahead == null && simulation.hooks().hasExitActions()) {
            whyInOrder = "its nodes host threads";
        }
        boolean isVerified = simulation.nowNanos() < verifiedNanos;
        if ((whyInOrder != null && !isVerified) || !benefitsFromRunningAhead(spareCore)) {
            settle();
            return advanceTowards(targetNanos);
        }
        if (ahead == null) {
            // running ahead begins between two instants
            if (!simulation.hooks().runSome(simulation.nowNanos(), POLL_EVENTS)) {
                return false;
            }
            ahead = simulation.hooks().runAhead(workers);
        }
        long untilNanos = Math.min(ahead.aligned(targetNanos), isVerified ? verifiedNanos : endNanos);
        boolean isReached = advanceTowards(untilNanos);
        return isReached && (untilNanos >= targetNanos || simulation.stopReason() != null);
    }

    /** Pauses wherever the measurement window, the checks or a recorder need a sample, and returns whether the time was reached. */
    private boolean advanceTowards(long timeNanos) {
        WindowCosts costs = wired().components().measurements().window().costs();
        long sampleNanos = nextSampleNanos();
        long untilNanos = Longs.min(timeNanos, sampleNanos, costs.nextSampleNanos(), loadSampleNanos);
        boolean isReached = ahead == null
                ? wired().simulation().hooks().runSome(untilNanos, POLL_EVENTS)
                : ahead.advanceTowards(untilNanos, this::arePartitionsIndependent);
        if (isReached && untilNanos == costs.nextSampleNanos()) {
            if (ahead != null) {
                ahead.settle();
            }
            costs.sample();
        }
        if (isReached && untilNanos == loadSampleNanos) {
            wired().checks().load().sample();
            loadSampleNanos += wired().checks().load().intervalNanos();
        }
        if (isReached && wired().simulation().nowNanos() < untilNanos) {
            samplers.clear(); // the run has ended early
        } else if (isReached && untilNanos == sampleNanos) {
            samplers.forEach(sampler -> sampler.sample(sampleNanos));
        }
        return isReached && untilNanos == timeNanos;
    }

    private long nextSampleNanos() {
        long nanos = Long.MAX_VALUE;
        for (RunRecorder sampler : samplers) {
            nanos = Math.min(nanos, sampler.nextSampleNanos());
        }
        return nanos;
    }

    /** Takes the samples after the scenario's duration, without prolonging a run that ends before one. */
    private void sampleFinalPhase(Simulation simulation) {
        while (nextSampleNanos() != Long.MAX_VALUE && simulation.hooks().runUnlessOver(nextSampleNanos())) {
            long sampleNanos = nextSampleNanos();
            samplers.forEach(sampler -> sampler.sample(sampleNanos));
        }
    }

    /**
     * Returns whether running ahead is worthwhile. Partitions benefit even on one thread, because each stays in the CPU
     * cache for a whole window. A single cluster defers its observers while a core is free for them.
     */
    private boolean benefitsFromRunningAhead(SpareCore spareCore) {
        long events = wired().simulation().events();
        if (wired().partitions().isPartitioned()) {
            return events >= longRunEvents;
        }
        return !isLikelyToFail
                && wired().delivery().allowsPipeline()
                && (longRunEvents == 0 || (threads > 1 && events >= LONG_CLUSTER_EVENTS && spareCore.shouldUse()));
    }

    /**
     * Returns false while a fault is active that can end a process at any event, through a rejected write or a graceful
     * stop, and once a node may exit because it has lost data. The injector handles that for all partitions together.
     */
    private boolean arePartitionsIndependent() {
        return !wired().components().injector().mayEndProcess();
    }

    private void settle() {
        if (ahead != null) {
            ahead.settle();
            ahead = null;
        }
    }

    /** Releases the resources that the nodes hold outside the heap. */
    void close() {
        if (wired != null) {
            wired.simulation().close();
        }
    }

    /** Builds the run again after it was aborted. */
    void rewind(RunAhead.Aborted aborted) {
        // a failure before the verified time must not lead to another attempt at running ahead
        verifiedNanos = whyInOrder == null ? Objects.requireNonNull(ahead).verifiedNanos() : 0;
        reportedSlices = Math.max(reportedSlices, slice - 1);
        ahead = null;
        close();
        windows.detach();
        wired = null; // two large runs may not fit in the heap
        wired = factory.get();
        windows.attach(wired.components());
        if (measuresMemoryAlways) {
            wired.memoryLimits().measureAlways();
        }
        Throwable cause = Objects.requireNonNull(aborted.getCause());
        if (cause instanceof RunAhead.NeedsOrder) {
            whyInOrder = cause.getMessage();
        } else {
            whyInOrder = "it was repeated to locate a failure";
            failure = cause;
        }
    }

    /**
     * Marks the run as undecided if it was repeated because of a failure that did not recur. Such a run must not pass.
     */
    private void reportUnreproducedFailure(StopReason reason) {
        if (failure != null) {
            String why = reason == StopReason.STOPPED
                    ? "the run was stopped while it was repeated on one thread to locate a failure: "
                    : "a failure did not recur when the run was repeated on one thread, so the protocol is"
                            + " nondeterministic or shares state between groups or with observers: ";
            wired().checks().undecided(new Undecided(ThreadStartDetector.CHECK, "the whole run", 0, why + failure));
        }
    }
}
