package dev.lockstep.scenario.real;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MICRO;
import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.node.Internal;
import dev.lockstep.realtime.GarbageUse;
import dev.lockstep.realtime.HeapUse;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.realtime.ThreadUse;
import dev.lockstep.scenario.RealResult;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/** Computes the resource metrics of a run on real threads or processes. What was not measured is absent. */
@Internal
public final class ResourceValues {
    public static final String PREFIX = "resources.";
    public static final String CPU = name(ResourceFigure.OPERATION_CPU);
    public static final String REPLICAS_CPU = name(ResourceFigure.OPERATION_REPLICAS_CPU);
    public static final String ALLOCATED = name(ResourceFigure.OPERATION_ALLOCATED);
    public static final String REPLICAS_ALLOCATED = name(ResourceFigure.OPERATION_REPLICAS_ALLOCATED);
    public static final String CPU_PER_REPLICA = PREFIX + "per_replica_operation_cpu_us";
    public static final String ALLOCATED_PER_REPLICA = PREFIX + "per_replica_operation_allocated_bytes";
    public static final String CORES_PER_REPLICA = PREFIX + "per_replica_cpu_cores";
    public static final String ALLOCATION_RATE_PER_REPLICA = PREFIX + "per_replica_allocated_mib_per_second";
    public static final String HEAP_PER_REPLICA = PREFIX + "per_replica_heap_mib";
    public static final String HEAP_GROWTH_PER_REPLICA = PREFIX + "per_replica_heap_growth_mib_per_minute";
    public static final String HEAP_GROWTH_ERROR = PREFIX + "per_replica_heap_growth_error_mib_per_minute";
    public static final String LARGEST_REPLICA_HEAP = PREFIX + "replica_heap_max_mib";
    public static final String STORAGE_HEAP = PREFIX + "storage_heap_mib";
    public static final String PAYLOADS = PREFIX + "payloads";
    public static final String NEEDED_HEAP = PREFIX + "needed_heap_mib";
    public static final String REPLICAS_HEAP = PREFIX + "replicas_heap_mib";
    public static final String OTHER_HEAP = PREFIX + "other_heap_mib";
    public static final String ABSENT = PREFIX + "absent_payload_share";
    public static final String LIVE_HEAP = PREFIX + "live_heap_max_mib";
    public static final String HEAP_TREND = PREFIX + "heap_trend_mib_per_minute";
    public static final String HEAP_TREND_ERROR = PREFIX + "heap_trend_error_mib_per_minute";
    public static final String PAUSES = PREFIX + "gc_pauses";
    public static final String PAUSED = PREFIX + "gc_paused_ms";
    public static final String LONGEST_PAUSE = PREFIX + "gc_longest_pause_ms";
    public static final String THREADS = PREFIX + "threads_max";
    public static final String INVALID_TIMINGS = PREFIX + "invalid_timings";
    public static final String DELAYED = PREFIX + "delayed_share";
    public static final String DELAYED_BY_OTHERS = PREFIX + "delayed_by_others_share";
    public static final String THROTTLED = PREFIX + "throttled_share";
    public static final String CRYPTOGRAPHY_EXECUTED = PREFIX + "cryptography_executed";
    public static final String CRYPTOGRAPHY_OMITTED = PREFIX + "cryptography_omitted";

    private static final double MEBIBYTE = 1 << 20;

    private final RealResult result;
    private final SortedMap<String, Double> values = new TreeMap<>();

    private ResourceValues(RealResult result) {
        this.result = result;
    }

    /** Returns the metric name of a resource's mean. */
    public static String name(ResourceFigure figure) {
        return PREFIX + figure.column();
    }

    /** Returns the values by metric name. */
    public static SortedMap<String, Double> of(RealResult result) {
        ResourceValues all = new ResourceValues(result);
        ResourceMeans.of(result).forEach((figure, mean) -> all.values.put(name(figure), mean));
        ResourceUse use = result.resources();
        if (use != null) {
            all.addCosts(use);
            all.addPauses(use.garbage());
            all.addHeap(use);
            all.values.put(INVALID_TIMINGS, result.whyInvalid().isPresent() ? 1.0 : 0.0);
            for (String name : List.of(DELAYED, DELAYED_BY_OTHERS, THROTTLED)) {
                all.values.put(
                        name, result.measures().getOrDefault(name, Double.NaN).doubleValue());
            }
            all.measured(ResourceFigure.THREADS).max().ifPresent(max -> all.values.put(THREADS, max));
        }
        all.values.values().removeIf(value -> !Double.isFinite(value));
        all.values.keySet().removeIf(name -> MissingPayloads.invalidate(name, result.measures()));
        return all.values;
    }

    /** Prefers totals to the means of the samples, which omit the seconds in which no operation succeeded. */
    private void addCosts(ResourceUse use) {
        ThreadUse replicas =
                use.replicas().stream().map(ResourceUse.NodeUse::use).reduce(new ThreadUse(0L, 0L), ThreadUse::plus);
        double count = use.replicas().size();
        put(CORES_PER_REPLICA, replicas.cpuNanos(), count * use.measuredNanos());
        put(
                ALLOCATION_RATE_PER_REPLICA,
                replicas.allocatedBytes(),
                count * MEBIBYTE * use.measuredNanos() / NANOS_PER_SECOND);
        long operations = result.operations().succeeded();
        if (operations == 0) {
            return;
        }
        put(CPU_PER_REPLICA, replicas.cpuNanos(), count * NANOS_PER_MICRO * operations);
        put(ALLOCATED_PER_REPLICA, replicas.allocatedBytes(), count * operations);
        put(REPLICAS_CPU, replicas.cpuNanos(), NANOS_PER_MICRO * operations);
        put(REPLICAS_ALLOCATED, replicas.allocatedBytes(), (double) operations);
        boolean hasProcesses = result.ranOnProcesses();
        ThreadUse others = use.conductor().plus(use.network());
        ThreadUse clients = use.clients();
        ThreadUse all = hasProcesses ? replicas : replicas.plus(clients == null ? others : others.plus(clients));
        put(CPU, hasProcesses ? replicas.cpuNanos() : use.processCpuNanos(), NANOS_PER_MICRO * operations);
        put(ALLOCATED, all.allocatedBytes(), (double) operations);
        // only the samples cover every thread of the JVM, as the charts and windows do
        Double sampled = values.get(name(ResourceFigure.ALLOCATED));
        double perSecond = values.getOrDefault(name(ResourceFigure.OPERATIONS), 0.0);
        if (!hasProcesses && sampled != null && perSecond > 0) {
            values.put(ALLOCATED, sampled * MEBIBYTE / perSecond);
        }
    }

    private void addPauses(GarbageUse garbage) {
        put(PAUSES, garbage.pauses(), 1);
        put(PAUSED, garbage.pausedNanos(), NANOS_PER_MILLI);
        put(LONGEST_PAUSE, garbage.longestPauseNanos(), NANOS_PER_MILLI);
        if (Objects.equals(garbage.collections(), 0L) && Objects.equals(garbage.pausedNanos(), 0L)) {
            values.putIfAbsent(PAUSES, 0.0);
            values.putIfAbsent(LONGEST_PAUSE, 0.0);
        }
    }

    private void addHeap(ResourceUse use) {
        HeapGrowth.of(result).ifPresent(growth -> {
            values.put(HEAP_TREND, growth.mebibytesPerMinute());
            values.put(HEAP_TREND_ERROR, growth.margin());
        });
        if (result.ranOnProcesses()) {
            // a server that was never probed makes the sum NaN, and so absent
            double sum = use.replicas().stream()
                    .mapToDouble(server -> result.measures()
                            .getOrDefault(ProcessMetric.LIVE_HEAP.of(server.node()), Double.NaN)
                            .doubleValue())
                    .sum();
            values.put(LIVE_HEAP, sum);
            values.put(HEAP_PER_REPLICA, sum / use.replicas().size());
        } else {
            for (String name : List.of(
                    HEAP_PER_REPLICA,
                    LARGEST_REPLICA_HEAP,
                    HEAP_GROWTH_PER_REPLICA,
                    HEAP_GROWTH_ERROR,
                    REPLICAS_HEAP,
                    STORAGE_HEAP,
                    OTHER_HEAP,
                    ABSENT,
                    PAYLOADS,
                    NEEDED_HEAP)) {
                values.put(
                        name, result.measures().getOrDefault(name, Double.NaN).doubleValue());
            }
            HeapUse last = result.heap();
            DoubleStream atEnd = last == null ? DoubleStream.empty() : DoubleStream.of(last.bytes() / MEBIBYTE);
            DoubleStream.concat(measured(ResourceFigure.LIVE_HEAP), atEnd)
                    .max()
                    .ifPresent(max -> values.put(LIVE_HEAP, max));
        }
    }

    private DoubleStream measured(ResourceFigure figure) {
        return result.samples().stream()
                .filter(sample -> sample.atNanos() / NANOS_PER_SECOND > result.measuredFromSeconds())
                .map(sample -> sample.figures().get(figure))
                .filter(Objects::nonNull)
                .mapToDouble(Double::doubleValue);
    }

    private void put(String name, @Nullable Long total, double per) {
        if (total != null) {
            values.put(name, total / per);
        }
    }

    /** Returns whether a metric of a real run depends on how fast the machine was. Amounts of memory and of threads do not. */
    public static boolean dependsOnSpeed(String metric) {
        boolean isAmount = metric.endsWith("_mib")
                || metric.endsWith("_bytes")
                || metric.endsWith("_mib_per_minute")
                || metric.equals(THREADS)
                || metric.endsWith(".threads");
        return !(isAmount
                && (metric.startsWith(PREFIX) || ProcessMetric.named(metric).isPresent()));
    }
}
