package dev.lockstep.realtime;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Measures the successive JVM processes of one node, from {@code /proc} and from their own reports. Thread-safe. */
@Internal
public final class ProcessMeter {
    private static final double MEBIBYTE = 1 << 20;
    private static final double KIBIBYTES_PER_MEBIBYTE = 1 << 10;

    /**
     * The state of a node. Values that could not be measured are absent.
     *
     * @param totals the counters of all its processes so far, each in the unit of its metric times seconds
     * @param levels the current values; empty while the node is down
     */
    public record Reading(Map<ResourceFigure, Double> totals, Map<ResourceFigure, Double> levels) {}

    /**
     * The live heap of a process. Times are values of {@link System#nanoTime}.
     *
     * @param startedNanos when the process started
     * @param tookNanos how long the probe took
     * @param bytesByClass the sizes of the classes that take most
     */
    public record Histogram(
            long startedNanos, long atNanos, long tookNanos, long bytes, Map<String, Long> bytesByClass) {}

    private final List<Histogram> histograms = new ArrayList<>();
    private final Map<ResourceFigure, Double> earlier = new EnumMap<>(ResourceFigure.class);
    private final Map<ResourceFigure, Double> totals = new EnumMap<>(ResourceFigure.class);
    private final Map<ResourceFigure, Double> levels = new EnumMap<>(ResourceFigure.class);
    private final SortedMap<Long, Long> pauses = new TreeMap<>();
    private @Nullable ProcessHandle process;
    private @Nullable SystemMeter system;
    private long startedNanos;

    /** Begins to measure a new process. */
    public synchronized void started(ProcessHandle started) {
        process = started;
        startedNanos = System.nanoTime();
        system = new SystemMeter(started.pid());
        totals.put(ResourceFigure.PAUSED, 0.0);
        totals.put(ResourceFigure.COLLECTIONS, 0.0);
    }

    /** Retains the counters of a process that has exited. */
    public synchronized void ended() {
        process = null;
        totals.forEach((figure, total) -> earlier.merge(figure, total, Double::sum));
        totals.clear();
        levels.clear();
    }

    /** Accepts a probe of the live heap, and excludes its CPU time from the counters. */
    public synchronized void probed(long tookNanos, long cpuNanos, long bytes, Map<String, Long> bytesByClass) {
        histograms.add(new Histogram(startedNanos, System.nanoTime(), tookNanos, bytes, bytesByClass));
        earlier.merge(ResourceFigure.PROCESS_CPU, -cpuNanos / NANOS_PER_SECOND, Double::sum);
    }

    /** Returns the probes of all processes so far, in order. */
    public synchronized List<Histogram> histograms() {
        return List.copyOf(histograms);
    }

    /** Returns the latest probe if it arrived after a value of {@link System#nanoTime}. */
    public synchronized Optional<Histogram> histogramSince(long nanos) {
        return histograms.isEmpty()
                ? Optional.empty()
                : Optional.of(histograms.getLast()).filter(latest -> latest.atNanos - nanos >= 0);
    }

    /** Accepts the values of the process's MXBeans. A negative allocation is unknown. */
    public synchronized void reported(long heapBytes, int threads, long allocatedBytes) {
        levels.put(ResourceFigure.HEAP_USED, heapBytes / MEBIBYTE);
        levels.put(ResourceFigure.THREADS, (double) threads);
        count(ResourceFigure.ALLOCATED, allocatedBytes < 0 ? null : allocatedBytes, MEBIBYTE);
    }

    /** Accepts a collection. A concurrent cycle has a negative pause, and a pause within one has no heap size. */
    public synchronized void collected(long pauseMillis, long heapBytes) {
        if (pauseMillis >= 0) {
            totals.merge(ResourceFigure.PAUSED, (double) pauseMillis, Double::sum);
            pauses.put(System.nanoTime(), TimeUnit.MILLISECONDS.toNanos(pauseMillis));
        }
        if (heapBytes > 0) {
            totals.merge(ResourceFigure.COLLECTIONS, 1.0, Double::sum);
            levels.put(ResourceFigure.HEAP_AFTER_COLLECTION, heapBytes / MEBIBYTE);
        }
    }

    /** Reads the CPU time, which is lost when the process ends. */
    public synchronized void update() {
        if (process != null) {
            process.info()
                    .totalCpuDuration()
                    .ifPresent(cpu -> count(ResourceFigure.PROCESS_CPU, cpu.toNanos(), NANOS_PER_SECOND));
        }
    }

    /** Returns the current state. */
    public Reading read() {
        readThreads();
        synchronized (this) {
            update();
            if (process != null) {
                readProcess(Long.toString(process.pid()));
            }
            Map<ResourceFigure, Double> all = new EnumMap<>(earlier);
            totals.forEach((figure, total) -> all.merge(figure, total, Double::sum));
            return new Reading(all, new EnumMap<>(levels));
        }
    }

    /** Returns the length of each GC pause by its end, between two values of {@link System#nanoTime}. */
    public synchronized SortedMap<Long, Long> pauses(long fromNanos, long untilNanos) {
        return new TreeMap<>(pauses.subMap(fromNanos, untilNanos));
    }

    /** Takes milliseconds, so it must not block the thread that delivers the process's reports and responses. */
    private void readThreads() {
        SystemMeter meter = runningSystem();
        if (meter == null) {
            return;
        }
        SystemMeter.Reading threads;
        synchronized (meter) {
            threads = meter.read();
        }
        synchronized (this) {
            if (meter.equals(runningSystem())) {
                count(ResourceFigure.COMPILER_CPU, threads.compilerNanos(), NANOS_PER_SECOND);
                count(ResourceFigure.COLLECTOR_CPU, threads.collectorNanos(), NANOS_PER_SECOND);
                count(ResourceFigure.WAITING_THREADS, threads.waitedNanos(), NANOS_PER_SECOND);
                count(ResourceFigure.SWITCHES, threads.timeslices(), 1);
            }
        }
    }

    private synchronized @Nullable SystemMeter runningSystem() {
        return process == null ? null : system;
    }

    private void readProcess(String pid) {
        count(ResourceFigure.WRITTEN, ResourceSampler.procNumber(pid, "io", "write_bytes:"), MEBIBYTE);
        count(ResourceFigure.DISK_READ, ResourceSampler.procNumber(pid, "io", "read_bytes:"), MEBIBYTE);
        Long resident = ResourceSampler.procNumber(pid, "status", "VmRSS:");
        if (resident != null) {
            levels.put(ResourceFigure.RESIDENT, resident / KIBIBYTES_PER_MEBIBYTE);
        }
    }

    private void count(ResourceFigure figure, @Nullable Long total, double per) {
        if (total != null) {
            totals.merge(figure, total / per, Math::max);
        }
    }

    /** Adds the metrics per operation that follow from the rates in a sample. */
    public static void addPerOperation(Map<ResourceFigure, Double> figures) {
        ResourceSampler.addPerOperation(figures);
    }
}
