package dev.lockstep.realtime;

import com.sun.management.OperatingSystemMXBean;
import dev.lockstep.realtime.ResourceUse.NodeUse;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Measures the resource usage of a run from {@link #begin} to {@link #end}. Unless noted otherwise, its methods are
 * called by the coordinator.
 */
final class ResourceMeter {

    private final List<Replica> replicas = new ArrayList<>();
    private final NodeThreads threads;
    private final HostClock clock;
    private final Transport transport;
    private final SystemMeter system = new SystemMeter();
    private final DiskWrites diskWrites = new DiskWrites();
    /** The coordinator thread, and any thread that runs observers for it. */
    private final List<Thread> observers = new CopyOnWriteArrayList<>();

    private @Nullable GcMeter garbage;
    private volatile @Nullable Reading before;
    private volatile Excluded excluded = new Excluded(0L, new ThreadUse(0L, 0L), SystemMeter.Reading.ZERO);

    /** The total usage of the {@linkplain #exclude excluded} tasks. */
    private record Excluded(@Nullable Long processCpuNanos, ThreadUse coordinator, SystemMeter.Reading system) {

        Excluded minus(Excluded other) {
            return new Excluded(
                    ThreadUse.difference(processCpuNanos, other.processCpuNanos),
                    coordinator.since(other.coordinator),
                    system.minus(other.system));
        }
    }

    /** A replica, with its meter and the threads that run it. */
    private record Replica(int node, TurnMeter meter, NodeThreads.WorkerGroup workers) {

        NodeUse read() {
            ThreadUse use = meter.measuresTurns()
                    ? meter.turns()
                    : ThreadUse.of(workers.threads().get(0));
            return new NodeUse(node, meter.callbacks(), use);
        }
    }

    /** A snapshot of the cumulative counters. */
    record Reading(
            long timeNanos,
            @Nullable Long processCpuNanos,
            List<NodeUse> replicas,
            @Nullable ThreadUse clients,
            ThreadUse coordinator,
            ThreadUse network,
            SystemMeter.Reading system) {}

    ResourceMeter(NodeThreads threads, HostClock clock, Transport transport) {
        this.transport = transport;
        this.threads = threads;
        this.clock = clock;
    }

    void addReplica(int node, TurnMeter meter, NodeThreads.WorkerGroup workers) {
        replicas.add(new Replica(node, meter, workers));
    }

    DiskWrites diskWrites() {
        return diskWrites;
    }

    void addObserverThread(Thread thread) {
        observers.add(thread);
    }

    /**
     * Registers the calling thread as the coordinator. Also takes a first reading, so that class loading does not delay
     * the run later.
     */
    void open() {
        addObserverThread(Thread.currentThread());
        diskWrites.excludeCurrentThread();
        read(system);
    }

    void begin(GcMeter collections) {
        garbage = collections;
        collections.begin();
        before = read(system);
    }

    /**
     * Returns the usage since measurement began, or null if it never began. Must be called while the threads are still
     * alive.
     */
    @Nullable
    ResourceUse end() {
        Reading first = before;
        if (first == null || garbage == null) {
            return null;
        }
        return difference(first, read(system), garbage.end());
    }

    /** Returns what a replica has used since measurement began, or null before that. Any thread may call this. */
    @Nullable
    ThreadUse useOf(int replica) {
        Reading first = before;
        return first == null
                ? null
                : replicas.get(replica)
                        .read()
                        .use()
                        .since(first.replicas.get(replica).use());
    }

    /** Returns whether the operating system reported the waits for a core and the use of the cores when measurement began. */
    boolean seesContention() {
        return before != null && before.system.waitedNanos() != null && before.system.coresNanos() != null;
    }

    /** Runs a task whose CPU time and allocation appear in no later reading. */
    void exclude(Runnable task) {
        Excluded counted = totals().minus(excluded);
        task.run();
        excluded = totals().minus(counted);
    }

    /** Returns the bytes that excluded tasks have allocated so far. */
    long excludedBytes() {
        return Objects.requireNonNullElse(excluded.coordinator.allocatedBytes(), 0L);
    }

    private Excluded totals() {
        return new Excluded(processCpuNanos(), ThreadUse.sum(observers), system.read());
    }

    /** Returns the usage between two readings. */
    static ResourceUse difference(Reading first, Reading last, GarbageUse garbage) {
        List<NodeUse> nodes = new ArrayList<>();
        for (int i = 0; i < last.replicas.size(); i++) {
            NodeUse from = first.replicas.get(i);
            NodeUse to = last.replicas.get(i);
            nodes.add(new NodeUse(
                    to.node(), to.callbacks() - from.callbacks(), to.use().since(from.use())));
        }
        Long processNanos = ThreadUse.difference(last.processCpuNanos, first.processCpuNanos);
        return new ResourceUse(
                last.timeNanos - first.timeNanos,
                processNanos,
                nodes,
                last.clients == null || first.clients == null ? null : last.clients.since(first.clients),
                last.coordinator.since(first.coordinator),
                garbage,
                last.network.since(first.network),
                SystemMeter.use(first.system, last.system, processNanos));
    }

    /**
     * Reads the cumulative usage. While the run's threads are alive, any thread may call this with its own system
     * meter.
     */
    Reading read(SystemMeter meterOfCaller) {
        NodeThreads.WorkerGroup clients = threads.clients();
        return new Reading(
                clock.nowNanos(),
                ThreadUse.difference(processCpuNanos(), excluded.processCpuNanos),
                replicas.stream().map(Replica::read).toList(),
                clients == null ? null : ThreadUse.of(clients.threads().get(0)),
                observers.isEmpty()
                        ? ThreadUse.UNKNOWN
                        : ThreadUse.sum(observers).since(excluded.coordinator),
                ThreadUse.sum(networkThreads()),
                meterOfCaller.read().minus(excluded.system));
    }

    private List<Thread> networkThreads() {
        List<Thread> all = new ArrayList<>(threads.network());
        all.addAll(transport.threads());
        return all;
    }

    static @Nullable Long processCpuNanos() {
        if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean bean) {
            long nanos = bean.getProcessCpuTime();
            return nanos < 0 ? null : nanos;
        }
        return null;
    }
}
