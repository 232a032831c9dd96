package dev.lockstep.scenario;

import dev.lockstep.check.FailedCode;
import dev.lockstep.data.HeapLimit;
import dev.lockstep.execution.HeapWatch;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.measure.window.WindowListener;
import dev.lockstep.node.Internal;
import dev.lockstep.realtime.PayloadMode;
import dev.lockstep.realtime.ResourceSample;
import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.realtime.Threads;
import dev.lockstep.scenario.engine.PayloadPlanner;
import dev.lockstep.scenario.engine.RealTimeRun;
import dev.lockstep.scenario.real.Instruments;
import dev.lockstep.scenario.real.PayloadPlan;
import dev.lockstep.scenario.real.RealTimeLock;
import dev.lockstep.scenario.real.SampleListener;
import dev.lockstep.scenario.syntax.TimeOverflow;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One run of a scenario on real threads, against the wall clock. It has the same nodes, network model, workload and
 * faults as a simulation. The cost model is not used: nodes consume real CPU time on this machine.
 *
 * <p>Checks process the events on a separate thread, and a violation is reported when the run ends. An instance can be
 * executed once.
 *
 * <pre>{@code
 * RealResult result = new RealRun(scenario, 1, Threads.perReplica(), Duration.ofSeconds(5)).execute();
 * if (result.status() == CheckStatus.PASSED && result.whyInvalid().isEmpty()) {
 *     System.out.println(Metrics.value(result, Metrics.ALLOCATION_PER_OPERATION));
 * }
 * }</pre>
 *
 * <p>To compare the run with virtual time, simulate {@code result.cryptography().comparable(scenario)}. Thresholds need
 * {@code MetricRegistry.ofReal(scenario)} and {@code result.asRunResult()}.
 *
 * <p>For benchmarks, prefer {@code Experiment.runOnThreads}: it also warms up the JVM, runs alone, and compares with a simulation.
 */
public final class RealRun {

    private final RealTimeRun engine;

    /**
     * Sets up a run with in-memory transport and storage.
     *
     * @param seed seeds the nodes, network, faults and workload. It does not determine thread timing, so the run is not
     *     reproducible
     * @param threads how replicas are assigned to threads
     * @param warmUp the initial period that is excluded from the metrics
     * @throws IllegalArgumentException if the warm-up is not shorter than the run, or the scenario has a fault that
     *     real threads do not support
     */
    public RealRun(Scenario scenario, long seed, Threads threads, Duration warmUp) {
        this(scenario, seed, Machinery.inMemory(threads), warmUp);
    }

    /**
     * Sets up a run with the given threads, transport and storage. If the disks contain data from earlier runs, the
     * safety checks are undecided, because they need the whole history.
     *
     * @param seed seeds the nodes, network, faults and workload. It does not determine thread timing, so the run is not
     *     reproducible
     * @param warmUp the initial period that is excluded from the metrics
     * @throws IllegalArgumentException if the warm-up is not shorter than the run, the scenario has a fault that real
     *     threads do not support, or the data on the disks is unusable
     */
    public RealRun(Scenario scenario, long seed, Machinery machinery, Duration warmUp) {
        this(scenario, seed, machinery, warmUp, new Instruments(true, null).probingHeap(true));
    }

    /** Sets up a run with other instruments than the default of one resource sample per second. */
    @Internal
    public RealRun(Scenario scenario, long seed, Machinery machinery, Duration warmUp, Instruments instruments) {
        engine = TimeOverflow.guard(
                scenario, () -> new RealTimeRun(scenario.resolve(seed), machinery, warmUp, instruments));
    }

    private RealRun(RealTimeRun engine) {
        this.engine = engine;
    }

    /** Sets up a run on threads that forces no collections, so that its GC pauses are those of the protocol. */
    public static RealRun withoutLeakCheck(Scenario scenario, long seed, Machinery machinery, Duration warmUp) {
        return new RealRun(scenario, seed, machinery, warmUp, new Instruments(true, null));
    }

    /**
     * Sets up a run of the protocol {@code server} in which each server and client is a JVM process on the loopback
     * interface. {@link #execute} starts them, and the scenario's clock once they serve. It throws
     * {@link dev.lockstep.hosting.UnsupportedGuestException} if they do not start. No process outlives it.
     *
     * @param warmUp the initial period that is excluded from the metrics
     * @throws IllegalArgumentException if the scenario has another protocol, or a fault or setting that real processes
     *     do not support
     */
    public static RealRun onProcesses(Scenario scenario, long seed, Processes processes, Duration warmUp) {
        return onProcesses(scenario, seed, processes, warmUp, scenario.checks().checksLeaks());
    }

    /**
     * Sets up a run on real processes, optionally with the leak check.
     *
     * @param probesHeap whether to measure the live heap, which pauses the servers and so adds to the latency
     */
    public static RealRun onProcesses(
            Scenario scenario, long seed, Processes processes, Duration warmUp, boolean probesHeap) {
        return new RealRun(new RealTimeRun(scenario.resolve(seed), processes, warmUp, probesHeap));
    }

    /**
     * Returns the GC pauses of the measured period as a value for {@link ScenarioBuilder#pauses}, or empty if none were
     * recorded.
     */
    public Optional<Pauses> pauses() {
        ResourceUse use = engine.resources();
        return use == null ? Optional.empty() : Pauses.fromRecorded(engine.gcPauses(), use.measuredNanos());
    }

    /** Returns a thread-safe supplier of the latency in the second of the latest resource sample. */
    @Internal
    public Supplier<LatencySummary> followLatency() {
        return engine.followLatency();
    }

    /** Adds a recorder, which does not change the run. Call this before {@link #execute}, which throws its exceptions. */
    @Internal
    public void record(RunRecorder recorder) {
        engine.record(recorder);
    }

    /** Reports the windows of the load to a listener, which does not change the run. Call this before the run. */
    @Internal
    public void listenToWindows(WindowListener listener) {
        engine.listenToWindows(listener);
    }

    /** Reports the resource samples after the warm-up to a listener. Call this before the run. */
    @Internal
    public void listenToSamples(SampleListener listener) {
        engine.listenToSamples(listener);
    }

    /** Returns the operation counts so far. Safe to call from any thread. */
    public OperationCounts operations() {
        return engine.operations();
    }

    /** Sets a listener that receives a sample of resource usage once per second, on a separate thread. */
    public void onSample(Consumer<ResourceSample> listener) {
        engine.onSample(listener);
    }

    /** Stops the run early. Safe to call from any thread at any time. */
    public void stop() {
        engine.stop();
    }

    /**
     * Runs until the scenario's duration has elapsed or {@link #stop} is called, and completes the checks. All threads
     * of the run have terminated when this method returns. An interrupt stops the run too. If the measurement is
     * {@linkplain RealResult#whyInvalid invalid}, a warning is printed on standard error.
     *
     * @throws RunFailedException if a model or the host threw an exception
     */
    public RealResult execute() {
        return execute(ProgressListener.NONE);
    }

    /** Like {@link #execute()}, and reports the progress. */
    public RealResult execute(ProgressListener progress) {
        payloadWarning().ifPresent(warning -> System.err.println("lockstep: " + warning));
        RealResult result = executeQuietly(progress);
        result.whyInvalid()
                .ifPresent(reason -> System.err.println(
                        "lockstep: the measurement of " + result.scenario() + " is invalid: " + reason));
        return result;
    }

    /** Executes the run without the warning, for a caller that reports interference itself. */
    @Internal
    public RealResult executeQuietly(ProgressListener progress) {
        // created in advance, because the replicas still fill the heap when it is thrown
        OutOfMemoryError explained =
                new OutOfMemoryError(HeapLimit.exhausted(HeapWatch.payloadCauses("RealThreads.withoutPayloads()")));
        try {
            return RealTimeLock.shared(engine::stop, () -> engine.execute(progress));
        } catch (RuntimeException | OutOfMemoryError failure) {
            OutOfMemoryError cause = FailedCode.outOfMemory(failure);
            if (cause == null || engine.payloads().mode() == PayloadMode.NONE || !HeapWatch.isOfHeap(cause)) {
                throw failure;
            }
            explained.initCause(failure);
            throw explained;
        }
    }

    /** Returns the plan that a run of the scenario will follow. Deciding it may take a short simulation. */
    @Internal
    public static PayloadPlan payloadsOf(Scenario scenario, Machinery machinery) {
        PayloadPlan fixed = machinery.payloads();
        return fixed == null ? PayloadPlanner.planOf(scenario) : fixed;
    }

    /** Makes the run fail if a violation of its warm-up is one of safety. Call this before the run. */
    @Internal
    public void inheritFromWarmUp(Violation violation) {
        engine.inheritFromWarmUp(violation);
    }

    /** Returns what to print before the run, if the bytes of its values do not fit the heap. */
    @Internal
    public Optional<String> payloadWarning() {
        return engine.payloads().warning();
    }
}
