package dev.lockstep.scenario;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.data.DurationText;
import dev.lockstep.fault.DataFault;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.Trigger;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.node.Internal;
import dev.lockstep.realtime.Disks;
import dev.lockstep.realtime.HeapUse;
import dev.lockstep.realtime.RealTimeHost;
import dev.lockstep.realtime.RealTimeHostBuilder;
import dev.lockstep.realtime.ResourceSample;
import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.realtime.Threads;
import dev.lockstep.statemachine.KeyValueStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * One run of a scenario on real threads: the same nodes, network, workload and faults as in virtual time, against the wall
 * clock. The cost model is not used: what nodes compute costs what it costs on this machine. Checks follow the events on a
 * separate thread, and a violation is reported when the run is over. It can be executed once.
 */
public final class RealRun {

    private static final long PROGRESS_EVERY_NANOS = 250_000_000;

    private final Assembly assembly;
    private final RunChecks checks;
    private final Machinery machinery;
    private final Duration warmUp;
    private final List<Invariant> invariants;
    private final RecordCheck recordCheck;
    private final RealTimeHost host;
    private final OperationTally tally = new OperationTally();
    private volatile boolean isStopped;
    private volatile Consumer<ResourceSample> sampled = sample -> {};

    /**
     * Sets up a run.
     *
     * @param seed decides the random draws of nodes, network, faults and workload; not when what happens
     * @param warmUp time at the beginning that is not measured
     * @throws IllegalArgumentException if the warm-up is not shorter than the run, or the scenario asks for what threads
     *     cannot do
     */
    public RealRun(Scenario scenario, long seed, Threads threads, Duration warmUp) {
        this(scenario, seed, Machinery.inMemory(threads), warmUp);
    }

    /**
     * Sets up a run on some machinery. If its disks were written by earlier runs, safety checks are undecided: they depend
     * on the whole history.
     *
     * @param seed decides the random draws of nodes, network, faults and workload; not when what happens
     * @param warmUp time at the beginning that is not measured
     * @throws IllegalArgumentException if the warm-up is not shorter than the run, the scenario asks for what threads
     *     cannot do, or what is on the disks cannot be used
     */
    public RealRun(Scenario scenario, long seed, Machinery machinery, Duration warmUp) {
        this(scenario, seed, machinery, warmUp, new Instruments(true, null).probingHeap(true));
    }

    /** The same with other instruments than a sample each second. */
    @Internal
    public RealRun(Scenario scenario, long seed, Machinery machinery, Duration warmUp, Instruments instruments) {
        requireShorter(warmUp, scenario.duration());
        requirePossible(scenario);
        Disks disks = machinery.disks();
        this.assembly = Assembly.inRealTime(scenario, seed, warmUp);
        this.checks = new RunChecks(assembly, disks != null && !disks.areFresh());
        this.machinery = machinery;
        this.warmUp = warmUp;
        this.invariants = checks.active();
        this.recordCheck = new RecordCheck(invariants, seed);
        RealTimeHostBuilder builder = hostOn(machinery)
                .seed(seed)
                .network(assembly.network())
                .watchGarbage(instruments.isSampled())
                .stacks(instruments.stacks())
                .probes(instruments.probes())
                .operations(() -> tally.counts().succeeded())
                .measureFrom(warmUp);
        if (!invariants.isEmpty()) {
            builder.streamRecordTo(recordCheck);
        }
        if (instruments.isSampled()) {
            builder.sample(sample -> sampled.accept(sample));
        }
        if (instruments.probesHeap()) {
            builder.probeHeap(KeyValueStore.class::isInstance);
        }
        builder.nodeFailures(scenario.checks().meaningOfNodeFailures());
        Duration restart = scenario.checks().restartFailedAfter();
        if (restart != null) {
            builder.restartFailedAfter(restart);
        }
        assembly.observers(builder::observer, builder::observerUnderTest);
        builder.observer(tally);
        this.host = builder.build();
        assembly.addNodes(false, (factory, costs, disk) -> host.addReplica(factory, disk), host::addClient);
        assembly.installOn(host);
    }

    private static RealTimeHostBuilder hostOn(Machinery machinery) {
        RealTimeHostBuilder builder = RealTimeHost.builder()
                .threads(machinery.threads())
                .transport(machinery.transport())
                .deliverDirectly()
                .whenInboxIsFull(machinery.whenFull());
        if (machinery.threads() instanceof Threads.Pool pool && pool.threads() > 1) {
            builder.networkThreads(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
        }
        if (machinery.disks() != null) {
            builder.disks(machinery.disks());
        }
        if (machinery.inboxLimit() != null) {
            builder.inboxLimit(machinery.inboxLimit());
        }
        return builder;
    }

    /** The pauses of the collector while the run was measured, as a scenario takes them; nothing if none was recorded. */
    public Optional<Pauses> pauses() {
        ResourceUse use = host.resources();
        return use == null ? Optional.empty() : Pauses.like(host.pauses(), use.measuredNanos());
    }

    /** Begins to time operations, before the run. The result tells any thread the latency since it was last asked. */
    @Internal
    public Supplier<LatencySummary> followLatency() {
        return tally.followLatency();
    }

    /** What became of operations so far. Any thread may ask. */
    public OperationCounts operations() {
        return tally.counts();
    }

    /** Has somebody told what the run uses, once a second, on a thread of its own. */
    public void onSample(Consumer<ResourceSample> listener) {
        sampled = listener;
    }

    /** Ends the run before its time. Any thread may call this, at any time. */
    public void stop() {
        isStopped = true;
        host.stop();
    }

    /**
     * Runs to the end of the scenario, or until somebody stops it, and checks what happened. No thread is left then.
     *
     * @throws RunFailedException if a model or the host failed with an exception of its own
     */
    public RealResult execute(ProgressListener progress) {
        Duration duration = assembly.scenario().duration();
        tellProgress(progress, PROGRESS_EVERY_NANOS, duration.toNanos());
        InvariantViolation failure = null;
        try (host) {
            host.run(duration);
        } catch (InvariantViolation e) {
            failure = e;
        } catch (IllegalStateException e) {
            throw new RunFailedException(assembly.scenario().name(), assembly.seed(), host.nowNanos(), recorded(), e);
        }
        HeapUse heap = invariants.isEmpty() ? null : new HeapUse(HeapUse.collected(), 0);
        InvariantViolation violation = recordCheck.finish(host.nowNanos(), failure == null);
        violation = violation == null ? failure : violation;
        CheckLedger ledger = violation != null
                ? checks.cutShort(recordCheck, violation)
                : checks.completed(recordCheck, this::atEnd);
        MeasuredFigures measured = MeasuredFigures.of(assembly.measures(), host.nowNanos());
        if (measured.failure() != null && ledger.violation() == null) {
            ledger = ledger.failing(atEnd(measured.failure()));
        }
        String stopped = ledger.violation() != null ? "VIOLATION" : isStopped ? "STOPPED" : "TIME_LIMIT";
        return new ResultCollector(assembly, host.traffic(), host.nowNanos())
                .real(host, machinery.toString(), warmUp, recorded(), stopped, ledger, measured.figures(), heap);
    }

    private InvariantViolation atEnd(InvariantViolation violation) {
        return violation.at(assembly.seed(), host.nowNanos(), recorded(), -1);
    }

    private void tellProgress(ProgressListener progress, long atNanos, long endNanos) {
        host.schedule(atNanos, at -> {
            progress.reached(at.nowNanos(), endNanos, recorded());
            tellProgress(progress, at.nowNanos() + PROGRESS_EVERY_NANOS, endNanos);
        });
    }

    private long recorded() {
        return invariants.isEmpty() ? 0 : host.record().size();
    }

    private static void requireShorter(Duration warmUp, Duration duration) {
        if (warmUp.isNegative() || warmUp.compareTo(duration) >= 0) {
            throw new IllegalArgumentException("warmUp=" + DurationText.format(warmUp)
                    + " must be shorter than the run, duration=" + DurationText.format(duration));
        }
    }

    private static void requirePossible(Scenario scenario) {
        List<Fault> faults = scenario.faults().faults();
        for (int i = 0; i < faults.size(); i++) {
            if (faults.get(i) instanceof DataFault fault) {
                throw new IllegalArgumentException("faults[" + i + "]=" + fault.text()
                        + " must run in virtual time: real threads support neither restoreBackup nor corruptDisk");
            }
            if (faults.get(i) instanceof Trigger fault) {
                throw new IllegalArgumentException("faults[" + i + "]=" + fault.text()
                        + " must run in virtual time: real threads do not support trigger");
            }
            if (faults.get(i) instanceof NodeFault.Slow slow && slow.cpuFactor() < 1) {
                throw new IllegalArgumentException("faults[" + i + "].slow.cpuFactor=" + slow.cpuFactor()
                        + " must be at least 1 on real threads: they cannot be made faster");
            }
        }
    }
}
