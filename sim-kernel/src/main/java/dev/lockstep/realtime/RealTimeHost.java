package dev.lockstep.realtime;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.DiskModel;
import dev.lockstep.host.Host;
import dev.lockstep.host.HostAction;
import dev.lockstep.host.Observer;
import dev.lockstep.machine.MachineLimits;
import dev.lockstep.machine.Traffic;
import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.realtime.NodeThreads.WorkerGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs nodes on real threads in wall-clock time. It uses the same node classes, network model, workloads, faults and
 * observers as a simulation. Workloads, faults and observers run on the thread that calls {@link #run}. Computation
 * takes its real CPU time, and modeled network and disk latencies are real waits.
 *
 * <p>Observers receive all events in a single order in which causes precede their effects. Runs are not reproducible,
 * because the seed determines the random values but not the thread schedule.
 *
 * <p>Call the methods of {@link Host} before the run, or from actions and observers on the thread that runs it. A
 * change to a node takes effect slightly later, between two of its callbacks; {@link #isUp} returns the intended state.
 * Any thread may call {@link #stop}. No thread outlives the run.
 */
public final class RealTimeHost implements Host, AutoCloseable {

    private final RunState run;
    private final TaskQueue schedule = new TaskQueue();
    private final List<NodeHandle> handles = new ArrayList<>();
    private final Threads threadKind;
    private final NodeThreads threads;
    private final Schedulers schedulers;
    private final Transport transport;
    private final @Nullable Disks disks;
    private final MessageRouter router;
    private final Coordinator coordinator;
    private final ObserverNotifier notifier;
    private final ResourceMeter meter;
    private final RunMonitor monitor;
    private final boolean deliversDirectly;
    private final @Nullable EventRecord record;
    private final @Nullable RecordReader reader;
    private final @Nullable HeapProbe heapProbe;
    private final long measureFromNanos;
    private final ThreadConfinement confinement = new ThreadConfinement();
    private @Nullable Epilogue epilogue;

    /** Null unless an epilogue has begun, which no count includes. */
    private @Nullable Counts atEnd;

    private record Counts(Traffic traffic, long windowDrops, long inboxDrops, Lateness lateness, List<long[]> work) {}

    /** What may follow a run that has reached its end. Its nodes keep running, but nothing is measured. */
    @Internal
    public interface Epilogue {

        /** Returns whether the run continues. It is called on the thread of the observers. */
        boolean isNeeded(long endNanos);

        /** Returns the only observers that receive further events. */
        List<Observer> observers();

        /** Schedules the actions of the epilogue, one of which must {@link #stop} the host. */
        void begin(RealTimeHost host);
    }

    RealTimeHost(RealTimeHostBuilder builder) {
        run = new RunState(builder);
        threadKind = builder.threads;
        threads = new NodeThreads(builder.threads);
        deliversDirectly = builder.deliversDirectly;
        reader = builder.recordObserver == null ? null : new RecordReader(builder.recordObserver);
        record = reader == null ? null : new EventRecord(reader);
        schedulers = new Schedulers(run, threads, builder.networkThreads);
        transport = builder.transport;
        disks = builder.disks;
        meter = new ResourceMeter(threads, run.clock(), transport);
        monitor = new RunMonitor(builder, meter, run.clock(), run.syncTimes());
        router = new MessageRouter(builder.network, run, transport, handles, schedulers);
        notifier = new ObserverNotifier(builder.observers, builder.underTest, record);
        coordinator = new Coordinator(
                run, schedule, handles, notifier, builder.restartAfterNanos, monitor.probe(TurnProbe.COORDINATOR));
        heapProbe = builder.heapInspector == null
                ? null
                : new HeapProbe(builder, builder.heapInspector, run.termination(), handles, reader);
        measureFromNanos = builder.measureFromNanos;
        schedule(measureFromNanos, host -> beginMeasuring());
    }

    /** Returns a builder for a real-time host. */
    public static RealTimeHostBuilder builder() {
        return new RealTimeHostBuilder();
    }

    /**
     * Adds a replica, which boots when the run starts, and returns its id. Nodes are numbered from 0.
     *
     * @param disk the latency model of its disk, unless the host has real disks
     * @throws IllegalStateException if the run has started
     * @throws IllegalArgumentException if the contents of its real disk are unusable
     */
    public int addReplica(NodeFactory factory, DiskModel disk) {
        confinement.requireNotBegun();
        WorkerGroup workers = threads.forReplica(handles.size());
        TurnMeter turns = new TurnMeter(threadKind instanceof Threads.Pool, monitor.probe(handles.size()));
        int id = handles.size();
        Disks.Disk real = disks == null ? null : disks.open(id, failure -> run.failInfrastructure(id, failure));
        int node = add(factory, new NodeDisk(disk, real), workers, turns);
        meter.addReplica(node, turns, workers);
        return node;
    }

    /**
     * Adds a client with a zero-latency disk, which boots when the run starts, and returns its id. Nodes are numbered
     * from 0.
     *
     * @throws IllegalStateException if the run has started
     */
    public int addClient(NodeFactory factory) {
        confinement.requireNotBegun();
        return add(
                factory,
                new NodeDisk(DiskModel.INSTANT, null),
                threads.forClient(),
                new TurnMeter(false, monitor.probe(handles.size())));
    }

    /**
     * Runs the nodes for the given duration, or until {@link #stop} is called or the calling thread is interrupted.
     * When this method returns, all node threads have ended. Events that had not reached the observers by then are
     * lost.
     *
     * @throws IllegalArgumentException if the duration is not positive
     * @throws dev.lockstep.check.InvariantViolation if the code under test failed and
     *     {@link RealTimeHostBuilder#nodeFailures} is set
     * @throws IllegalStateException if a failure of a node, an observer, an action or the network ended the run, or if
     *     the host has already run
     */
    public void run(Duration duration) {
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException("duration=" + duration + " must be positive");
        }
        confinement.begin();
        try (monitor) {
            monitor.open();
            runNodes(duration.toNanos());
        } finally {
            try {
                finishRecord();
            } finally {
                confinement.end();
            }
        }
        Termination.Failure failure = run.termination().failure();
        if (failure != null) {
            throw failure.exception(run.seed(), run.hasViolations());
        }
    }

    /** Sets an observer that receives every event first. It must neither throw nor publish. Call this before the run. */
    @Internal
    public void recordTo(Observer recorder) {
        notifier.recordTo(recorder);
    }

    /** Sets what may follow the run. Call this before the run. */
    @Internal
    public void endWith(Epilogue after) {
        confinement.requireNotBegun();
        epilogue = after;
    }

    /** Lets the run last at least until a time. Only an observer or an action may call this. */
    @Internal
    public void extendRun(long untilNanos) {
        confinement.requireAccess();
        coordinator.extendUntil(untilNanos);
    }

    /** Asks the run to stop. If it has not started yet, it will end immediately. Thread-safe and idempotent. */
    public void stop() {
        run.termination().end();
        run.handoff().wake();
    }

    /** Stops the run and waits for it to end, unless the caller is the thread that runs it. */
    @Override
    public void close() {
        stop();
        confinement.awaitEnd();
    }

    /** Returns the network traffic so far. */
    public Traffic traffic() {
        confinement.requireAccess();
        return atEnd == null ? router.trafficSnapshot() : atEnd.traffic;
    }

    /** Returns how many of the messages dropped as {@code QUEUE_FULL} met a full receive window. */
    @Internal
    public long windowDrops() {
        return atEnd == null ? router.drops(Inbox.Admission.FULL_WINDOW) : atEnd.windowDrops;
    }

    /** Returns how many of them met an inbox at its limit. */
    @Internal
    public long inboxDrops() {
        return atEnd == null ? router.drops(Inbox.Admission.FULL_INBOX) : atEnd.inboxDrops;
    }

    /** Returns the number of events that were {@linkplain RealTimeHostBuilder#streamRecordTo streamed} so far. */
    public long recordedEvents() {
        confinement.requireAccess();
        return record == null ? 0 : record.size();
    }

    /**
     * Returns the resource usage of the run, or null if the run has not ended, failed, or ended before measurement
     * began.
     */
    public @Nullable ResourceUse resources() {
        confinement.requireAccess();
        return monitor.resources();
    }

    /** Returns what a replica has used since measurement began, or null before that. An observer may call this during the run. */
    @Internal
    public @Nullable ThreadUse useSoFar(int replica) {
        return meter.useOf(replica);
    }

    /**
     * Returns the per-second resource samples. The list is empty until the run has ended, and if sampling is disabled.
     */
    public List<ResourceSample> samples() {
        confinement.requireAccess();
        return monitor.samples();
    }

    /**
     * Returns the GC pauses during measurement, if {@link RealTimeHostBuilder#watchGarbage} is enabled, as a map from
     * end time to duration in nanoseconds.
     */
    @Internal
    public SortedMap<Long, Long> pauses() {
        confinement.requireAccess();
        return monitor.pauses();
    }

    /** Returns the nodes of a run that has ended, for measuring their memory. It forces no collection. */
    @Internal
    public HeapInspector.Heap finalHeap() {
        long usedBytes =
                Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
        return HeapProbe.heap(nowNanos(), new LiveHeap(usedBytes, Map.of()), List.of(), handles, () -> false);
    }

    /** Returns the resolution of the clocks when the run began. */
    @Internal
    public ClockResolution resolution() {
        return monitor.resolution();
    }

    /** Returns for how long a sleeping thread was overdue, or null if {@link SystemUse} has the scheduling delay. */
    @Internal
    public @Nullable Long overdueNanos() {
        return monitor.overdueNanos();
    }

    /** Returns the fraction of a CPU quota's periods in which it ran out during the measurement; empty without a quota. */
    @Internal
    public OptionalDouble throttledFraction() {
        return monitor.throttledFraction();
    }

    /** Returns how late messages were delivered since measurement began. */
    public Lateness lateness() {
        confinement.requireAccess();
        return atEnd == null ? Lateness.of(router.lateness().copy()) : atEnd.lateness;
    }

    /**
     * Returns the units of work charged to a node since measurement began. Charges add no modeled time on this host.
     */
    public long work(int node, CpuWork kind) {
        confinement.requireAccess();
        NodeHandle handle = handle(node);
        return atEnd == null ? handle.work(kind) : atEnd.work.get(node)[kind.ordinal()];
    }

    @Override
    public int earlierRuns() {
        return run.earlierRuns();
    }

    @Override
    public int nodeCount() {
        return run.nodes();
    }

    @Override
    public long nowNanos() {
        confinement.requireAccess();
        return coordinator.nowNanos();
    }

    @Override
    public long seed() {
        return run.seed();
    }

    @Override
    @Internal
    public void changeNetwork(Runnable change) {
        router.withNetwork(change);
    }

    @Override
    public void schedule(long atNanos, HostAction action) {
        confinement.requireAccess();
        if (atNanos < coordinator.nowNanos()) {
            throw new IllegalArgumentException(
                    "timeNanos=" + atNanos + " must not be before the current time, " + coordinator.nowNanos());
        }
        schedule.add(new TimedTask(atNanos) {
            @Override
            void run() {
                action.run(RealTimeHost.this);
            }
        });
    }

    @Override
    public void input(int node, Message message) {
        handleForAction(node).receive(NodeContext.ENVIRONMENT, message);
    }

    /** Delivers an input to a node unless it is down. Unlike {@link #input}, any thread may call it during the run. */
    @Internal
    public void post(int node, Message message) {
        handle(node).receive(NodeContext.ENVIRONMENT, message);
    }

    /**
     * Publishes an event from any thread. Observers receive it before all that is emitted after this call returns. An event from
     * before the run occurs at time 0.
     */
    @Internal
    public void postEvent(int node, ProtocolEvent event) {
        long nowNanos = run.clock().isStarted() ? run.clock().nowNanos() : 0;
        CallbackEffects batch = new CallbackEffects(node, 0);
        batch.add(new CallbackEffects.Emitted(nowNanos, event));
        batch.close(nowNanos);
        run.submit(batch);
    }

    @Override
    public void publish(int node, ProtocolEvent event) {
        confinement.requireAccess();
        coordinator.publish(coordinator.nowNanos(), node, event);
    }

    @Override
    public boolean isUp(int node) {
        confinement.requireAccess();
        return handle(node).isUp();
    }

    @Override
    public void crash(int node, DiskFate fate) {
        handleForAction(node).crash(fate);
    }

    @Override
    public void restart(int node) {
        handleForAction(node).start();
    }

    @Override
    public void pause(int node) {
        handleForAction(node).pause();
    }

    @Override
    public void resume(int node) {
        handleForAction(node).resume();
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalArgumentException if the factor is below 1, because a thread cannot be made faster
     */
    @Override
    public void setCpuFactor(int node, double factor) {
        NodeHandle handle = handleForAction(node);
        if (MachineLimits.requireFactor(factor) < 1) {
            throw new IllegalArgumentException(
                    "factor=" + factor + " must be at least 1 in real time: a thread cannot be made faster");
        }
        handle.actor().setCpuFactor(factor);
    }

    @Override
    public void setDiskFactor(int node, double factor) {
        handleForAction(node).actor().setDiskFactor(MachineLimits.requireFactor(factor));
    }

    @Override
    public void setDiskFailing(int node, boolean failing) {
        handleForAction(node).actor().setDiskFailing(failing);
    }

    @Override
    public void stepClock(int node, long nanos) {
        handleForAction(node).actor().stepClock(nanos);
    }

    @Override
    public void setClockDrift(int node, double partsPerMillion) {
        handleForAction(node).actor().setClockDrift(MachineLimits.requireDrift(partsPerMillion));
    }

    private int add(NodeFactory factory, NodeDisk disk, WorkerGroup workers, TurnMeter turns) {
        int node = run.addNode(workers.equals(threads.clients()));
        Executor executor = schedulers.add(workers, deliversDirectly, turns.probe());
        handles.add(new NodeHandle(new Actor(node, factory, disk, run, router, schedulers.of(node), executor, turns)));
        return node;
    }

    private void runNodes(long durationNanos) {
        try {
            run.handoff().open();

            transport.open(handles.size(), router);
            threads.start();
            if (reader != null) {
                reader.start(meter.diskWrites()::excludeCurrentThread);
                meter.addObserverThread(reader.thread());
            }
            meter.open();
            run.clock().start();
            handles.forEach(NodeHandle::start);
            // only after the nodes have started, because messages to a node that is down are dropped
            schedulers.start();
            if (heapProbe != null && durationNanos - measureFromNanos >= ProbeSchedule.MIN_SECONDS * NANOS_PER_SECOND) {
                scheduleProbe(heapProbe, ProbeSchedule.FIRST_SECONDS);
            }
            Epilogue after = epilogue;
            monitor.during(
                    () -> coordinator.runUntil(durationNanos, endNanos -> after != null && after.isNeeded(endNanos)),
                    coordinator::events);
            if (run.termination().failure() == null) {
                monitor.end();
            }
            if (after != null && !run.termination().isOver()) {
                runEpilogue(after);
            }
        } catch (Throwable failure) {
            run.termination().failCoordinator(coordinator.currentNode(), coordinator.nowNanos(), failure);
        } finally {
            run.termination().end();
            try {
                threads.stop();
                handles.forEach(handle -> handle.actor().exit());
            } finally {
                closeResources();
            }
        }
    }

    private void runEpilogue(Epilogue after) {
        long endNanos = coordinator.nowNanos();
        atEnd = readCounts();
        notifier.replace(after.observers());
        try {
            after.begin(this);
            coordinator.runUntil(Long.MAX_VALUE, _ -> false);
        } finally {
            coordinator.returnTo(endNanos);
        }
    }

    private Counts readCounts() {
        return new Counts(
                router.trafficSnapshot(),
                router.drops(Inbox.Admission.FULL_WINDOW),
                router.drops(Inbox.Admission.FULL_INBOX),
                lateness(),
                handles.stream()
                        .map(handle -> Stream.of(CpuWork.values())
                                .mapToLong(handle::work)
                                .toArray())
                        .toList());
    }

    private void scheduleProbe(HeapProbe probe, double seconds) {
        long elapsedNanos = Math.round(seconds * NANOS_PER_SECOND);
        schedule(measureFromNanos + elapsedNanos, host -> {
            if (atEnd == null) {
                monitor.sampleSuspended(() -> probe.measure(elapsedNanos));
                scheduleProbe(probe, ProbeSchedule.nextSeconds(seconds));
            }
        });
    }

    private void finishRecord() {
        if (record != null && reader != null) {
            record.flush();
            reader.finish();
        }
    }

    private void closeResources() {
        try {
            transport.close();
        } finally {
            if (disks != null) {
                disks.close();
            }
        }
    }

    private void beginMeasuring() {
        monitor.beginMeasuring();
        router.lateness().reset();
        handles.forEach(NodeHandle::beginMeasuring);
    }

    private NodeHandle handle(int node) {
        run.requireNode(node);
        return handles.get(node);
    }

    /** Returns the handle of a node, after checking that the run has started and the caller may act on it. */
    private NodeHandle handleForAction(int node) {
        confinement.requireAccess();
        confinement.requireBegun();
        return handle(node);
    }
}
