package dev.lockstep.realtime;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A thread that samples the resource usage of a run once per second. */
final class ResourceSampler implements Runnable {

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final double MEBIBYTE = 1 << 20;
    private static final double MICROS_PER_SECOND = 1e6;
    private static final double KIBIBYTES_PER_MEBIBYTE = 1 << 10;

    private final ResourceMeter meter;
    private final HostClock clock;
    private final LongSupplier events;
    private final RunCounters counters;
    private final Consumer<ResourceSample> listener;
    private final MxBeanGcMeter garbage = new MxBeanGcMeter();
    private final List<ResourceSample> samples = new ArrayList<>();
    private final Map<ResourceFigure, Double> added = new EnumMap<>(ResourceFigure.class);
    /** Held during a sample and during an excluded task, so that they never overlap. */
    private final Lock sampling = new ReentrantLock();

    private final Thread thread = new Thread(this, "lockstep-sampler");

    /** A snapshot of the cumulative counters. */
    private record Totals(
            ResourceMeter.Reading use,
            long events,
            @Nullable Long writtenBytes,
            @Nullable Long readBytes,
            Map<ResourceFigure, Double> counted) {}

    /**
     * Creates a sampler for a run.
     *
     * @param events a thread-safe source of the number of events recorded so far
     * @param listener receives each sample, on the sampler's thread
     */
    ResourceSampler(
            ResourceMeter meter,
            HostClock clock,
            LongSupplier events,
            RunCounters counters,
            Consumer<ResourceSample> listener) {
        this.counters = counters;
        this.meter = meter;
        this.clock = clock;
        this.events = events;
        this.listener = listener;
    }

    void start() {
        thread.setDaemon(true);
        thread.start();
    }

    /** Stops the thread and returns its samples. */
    List<ResourceSample> stop() {
        stop(thread);
        return List.copyOf(samples);
    }

    /** Interrupts a thread and waits for its end. */
    static void stop(Thread thread) {
        thread.interrupt();
        boolean interrupted = Thread.interrupted();
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void run() {
        SystemMeter system = new SystemMeter();
        Totals before = begin(system);
        try {
            while (true) {
                long left = before.use.timeNanos() + INTERVAL_NANOS - clock.nowNanos();
                if (left > 0) {
                    // recheck after sleeping, because the clock may have been suspended
                    TimeUnit.NANOSECONDS.sleep(left);
                } else {
                    before = sample(before, system);
                    listener.accept(samples.getLast());
                }
            }
        } catch (InterruptedException e) {
            // the run has ended
        }
    }

    /** Runs a task between two samples, and excludes its garbage collections from the metrics. */
    void exclude(Runnable task) {
        sampling.lock();
        try {
            garbage.exclude(task);
        } finally {
            sampling.unlock();
        }
    }

    /** Adds values to the next sample. Called by an excluded task. */
    void addToNext(Map<ResourceFigure, Double> figures) {
        added.putAll(figures);
    }

    private Totals begin(SystemMeter system) {
        sampling.lock();
        try {
            garbage.begin();
            return read(system);
        } finally {
            sampling.unlock();
        }
    }

    private Totals sample(Totals before, SystemMeter system) {
        sampling.lock();
        try {
            Totals now = read(system);
            added.putAll(counters.takeGauges());
            added.putAll(withCounted(figures(before, now), before, now));
            samples.add(new ResourceSample(now.use.timeNanos(), added));
            added.clear();
            return now;
        } finally {
            sampling.unlock();
        }
    }

    private Totals read(SystemMeter system) {
        Map<ResourceFigure, Double> counted = counters.read();
        counted.computeIfPresent(ResourceFigure.ALLOCATED, (figure, total) -> total - meter.excludedBytes() / MEBIBYTE);
        return new Totals(
                meter.read(system),
                events.getAsLong(),
                meter.diskWrites().totalBytes(),
                procNumber("io", "read_bytes:"),
                counted);
    }

    private Map<ResourceFigure, Double> figures(Totals before, Totals now) {
        Map<ResourceFigure, Double> figures = new EnumMap<>(ResourceFigure.class);
        ResourceUse use = ResourceMeter.difference(before.use, now.use, garbage.end());
        garbage.begin();
        double nanos = Math.max(1, use.measuredNanos());
        double seconds = nanos / TimeUnit.SECONDS.toNanos(1);
        ThreadUse replicas =
                use.replicas().stream().map(ResourceUse.NodeUse::use).reduce(new ThreadUse(0L, 0L), ThreadUse::plus);
        ThreadUse clients = use.clients() == null ? new ThreadUse(0L, 0L) : use.clients();
        put(figures, ResourceFigure.PROCESS_CPU, use.processCpuNanos(), nanos);
        put(figures, ResourceFigure.REPLICAS_CPU, replicas.cpuNanos(), nanos);
        put(figures, ResourceFigure.REPLICAS_ALLOCATED, replicas.allocatedBytes(), seconds * MEBIBYTE);
        put(figures, ResourceFigure.CLIENTS_CPU, clients.cpuNanos(), nanos);
        put(figures, ResourceFigure.NETWORK_CPU, use.network().cpuNanos(), nanos);
        put(figures, ResourceFigure.OBSERVERS_CPU, use.conductor().cpuNanos(), nanos);
        put(figures, ResourceFigure.COMPILER_CPU, use.system().compilerNanos(), nanos);
        put(figures, ResourceFigure.COLLECTOR_CPU, use.system().collectorNanos(), nanos);
        put(figures, ResourceFigure.WAITING_THREADS, use.system().waitedNanos(), nanos);
        put(figures, ResourceFigure.OTHERS_CPU, use.system().othersNanos(), nanos);
        put(figures, ResourceFigure.HEAP_USED, heapBytes(), MEBIBYTE);
        put(figures, ResourceFigure.HEAP_AFTER_COLLECTION, use.garbage().heapAfterBytes(), MEBIBYTE);
        put(figures, ResourceFigure.RESIDENT, procNumber("status", "VmRSS:"), KIBIBYTES_PER_MEBIBYTE);

        putDisk(figures, before, now, seconds);
        put(figures, ResourceFigure.PAUSED, use.garbage().pausedNanos(), seconds * NANOS_PER_MILLI);
        put(figures, ResourceFigure.COLLECTIONS, use.garbage().collections(), seconds);
        put(
                figures,
                ResourceFigure.SWITCHES,
                ThreadUse.difference(
                        now.use.system().timeslices(), before.use.system().timeslices()),
                seconds);
        put(figures, ResourceFigure.EVENTS, now.events - before.events, seconds);
        put(
                figures,
                ResourceFigure.THREADS,
                (long) ManagementFactory.getThreadMXBean().getThreadCount(),
                1);
        put(figures, ResourceFigure.OPEN_FILES, openFiles(), 1);
        return figures;
    }

    private static void putDisk(Map<ResourceFigure, Double> figures, Totals before, Totals now, double seconds) {
        double per = seconds * MEBIBYTE;
        Long written = ThreadUse.difference(now.writtenBytes, before.writtenBytes);
        // the counters of the threads and the process are not read at the same instant
        put(figures, ResourceFigure.WRITTEN, written == null ? null : Math.max(0, written), per);
        put(figures, ResourceFigure.DISK_READ, ThreadUse.difference(now.readBytes, before.readBytes), per);
    }

    private static Map<ResourceFigure, Double> withCounted(
            Map<ResourceFigure, Double> figures, Totals before, Totals now) {
        double seconds = (double) (now.use.timeNanos() - before.use.timeNanos()) / TimeUnit.SECONDS.toNanos(1);
        now.counted.forEach(
                (figure, total) -> figures.put(figure, (total - before.counted.getOrDefault(figure, 0.0)) / seconds));
        double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        if (load >= 0) {
            figures.put(ResourceFigure.LOAD, load);
        }
        addPerOperation(figures);
        return figures;
    }

    static void addPerOperation(Map<ResourceFigure, Double> figures) {
        perOperation(figures, ResourceFigure.OPERATION_CPU, ResourceFigure.PROCESS_CPU, MICROS_PER_SECOND);
        perOperation(figures, ResourceFigure.OPERATION_REPLICAS_CPU, ResourceFigure.REPLICAS_CPU, MICROS_PER_SECOND);
        perOperation(figures, ResourceFigure.OPERATION_ALLOCATED, ResourceFigure.ALLOCATED, MEBIBYTE);
        perOperation(figures, ResourceFigure.OPERATION_REPLICAS_ALLOCATED, ResourceFigure.REPLICAS_ALLOCATED, MEBIBYTE);
        perOperation(figures, ResourceFigure.OPERATION_SOCKETS, ResourceFigure.SOCKETS, MEBIBYTE);
        perOperation(figures, ResourceFigure.OPERATION_WRITTEN, ResourceFigure.WRITTEN, MEBIBYTE);
        perOperation(figures, ResourceFigure.OPERATION_FSYNCS, ResourceFigure.FSYNCS, 1);
        perOperation(figures, ResourceFigure.OPERATION_SWITCHES, ResourceFigure.SWITCHES, 1);
        perOperation(figures, ResourceFigure.OPERATION_LOCK_WAITS, ResourceFigure.LOCK_WAITS, 1);
    }

    private static void perOperation(
            Map<ResourceFigure, Double> figures, ResourceFigure figure, ResourceFigure perSecond, double factor) {
        Double used = figures.get(perSecond);
        double operations = figures.getOrDefault(ResourceFigure.OPERATIONS, 0.0);
        if (used != null && operations > 0) {
            figures.put(figure, used * factor / operations);
        }
    }

    private static void put(
            Map<ResourceFigure, Double> figures, ResourceFigure figure, @Nullable Long value, double per) {
        if (value != null) {
            figures.put(figure, value / per);
        }
    }

    private static long heapBytes() {
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private static @Nullable Long openFiles() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getOpenFileDescriptorCount()
                : null;
    }

    /** Reads a numeric field from a file in {@code /proc/self}, or returns null if it is unavailable. */
    private static @Nullable Long procNumber(String file, String name) {
        return procNumber("self", file, name);
    }

    static @Nullable Long procNumber(String process, String file, String name) {
        try {
            for (String line : Files.readAllLines(Path.of("/proc", process, file), StandardCharsets.UTF_8)) {
                if (line.startsWith(name)) {
                    return Long.valueOf(line.replaceAll("\\D", ""));
                }
            }
            return null;
        } catch (IOException | NumberFormatException unavailable) {
            return null;
        }
    }
}
