package dev.lockstep.scenario.engine;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.realtime.ProcessMeter.Histogram;
import dev.lockstep.scenario.real.HeapGrowth;
import dev.lockstep.scenario.real.ProcessMetric;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the live heap, its trend and the growing classes of each server process from its probes. */
final class HeapMetrics {
    private static final double MEBIBYTE = 1 << 20;
    private static final int NAMED_CLASSES = 3;

    /** The probes of one process. */
    private record Series(HeapGrowth growth, List<Histogram> probes) {}

    private HeapMetrics() {}

    /**
     * Returns the metrics of a measurement between two values of {@link System#nanoTime}.
     *
     * @param storedBytes the growth that the workload's data may explain. It widens the error, so it is not a leak
     */
    static SortedMap<String, Double> of(
            List<List<Histogram>> byServer, long fromNanos, long untilNanos, long storedBytes) {
        double minutes = (untilNanos - fromNanos) / (double) TimeUnit.MINUTES.toNanos(1);
        double storedPerMinute = storedBytes / MEBIBYTE / minutes;
        int servers = byServer.size();
        SortedMap<String, Double> metrics = new TreeMap<>();
        List<HeapGrowth> growths = new ArrayList<>();
        for (int node = 0; node < servers; node++) {
            List<Histogram> all = byServer.get(node);
            List<Histogram> measured = all.stream()
                    .filter(probe -> probe.atNanos() - untilNanos <= 0)
                    .toList();
            for (Histogram probe : all) {
                metrics.merge(ProcessMetric.LIVE_HEAP.of(node), probe.bytes() / MEBIBYTE, Math::max);
            }
            for (Histogram probe : measured) {
                metrics.merge(ProcessMetric.LONGEST_PROBE.of(node), probe.tookNanos() / NANOS_PER_MILLI, Math::max);
            }
            Series worst = worstSeries(measured, fromNanos, storedPerMinute);
            if (worst != null) {
                growths.add(worst.growth);
                int server = node;
                putTrend(metrics, metric -> metric.of(server), worst.growth);
                putClasses(metrics, node, worst);
            }
        }
        putMax(metrics, servers, ProcessMetric.LIVE_HEAP);
        putMax(metrics, servers, ProcessMetric.LONGEST_PROBE);
        if (growths.size() == servers) {
            putTrend(
                    metrics,
                    ProcessMetric::max,
                    HeapGrowth.worst(growths.stream()).orElseThrow());
        }
        return metrics;
    }

    /** A restart empties the heap, so each process of a server has a trend of its own. */
    private static @Nullable Series worstSeries(List<Histogram> probes, long fromNanos, double storedPerMinute) {
        Map<HeapGrowth, List<Histogram>> byGrowth = new LinkedHashMap<>();
        probes.stream()
                .collect(Collectors.groupingBy(Histogram::startedNanos, TreeMap::new, Collectors.toList()))
                .forEach((startedNanos, ofProcess) -> {
                    SortedMap<Double, Double> mebibytes = new TreeMap<>();
                    for (Histogram probe : ofProcess) {
                        long nanos = Math.min(probe.atNanos() - startedNanos, probe.atNanos() - fromNanos);
                        mebibytes.put(nanos / NANOS_PER_SECOND, probe.bytes() / MEBIBYTE);
                    }
                    HeapGrowth.ofSeries(mebibytes.tailMap((double) HeapGrowth.FIRST_PROBE_SECONDS))
                            .map(growth -> new HeapGrowth(
                                    growth.mebibytesPerMinute(),
                                    growth.error() + storedPerMinute,
                                    growth.collections()))
                            .ifPresent(growth -> byGrowth.put(
                                    growth,
                                    ofProcess.subList(ofProcess.size() - growth.collections(), ofProcess.size())));
                });
        return HeapGrowth.worst(byGrowth.keySet().stream())
                .map(growth -> new Series(growth, Objects.requireNonNull(byGrowth.get(growth))))
                .orElse(null);
    }

    private static void putTrend(Map<String, Double> metrics, Function<ProcessMetric, String> name, HeapGrowth growth) {
        metrics.put(name.apply(ProcessMetric.HEAP_TREND), growth.mebibytesPerMinute());
        metrics.put(name.apply(ProcessMetric.HEAP_TREND_ERROR), growth.margin());
        metrics.put(name.apply(ProcessMetric.PROBES), (double) growth.collections());
    }

    private static void putClasses(Map<String, Double> metrics, int node, Series series) {
        if (!series.growth.isCertain()) {
            return;
        }
        Map<String, Long> grown = new TreeMap<>(series.probes.getLast().bytesByClass());
        series.probes.get(0).bytesByClass().forEach((name, bytes) -> grown.merge(name, -bytes, Long::sum));
        List<Map.Entry<String, Long>> largestFirst = grown.entrySet().stream()
                .filter(entry -> entry.getValue() > 0)
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .toList();
        // arrays and collections take most of the bytes, but only the server's own class says whose they are
        Stream.concat(
                        largestFirst.stream().limit(NAMED_CLASSES),
                        largestFirst.stream()
                                .filter(entry -> !isOfJdk(entry.getKey()))
                                .limit(1))
                .forEach(entry ->
                        metrics.put(ProcessMetric.growthPrefix(node) + entry.getKey(), entry.getValue() / MEBIBYTE));
    }

    private static boolean isOfJdk(String className) {
        return className.matches("(java|javax|jdk|sun|com[.]sun)[.].*|[a-z]+(\\[])+");
    }

    /** Omits the maximum unless every server has a value. */
    private static void putMax(Map<String, Double> metrics, int servers, ProcessMetric metric) {
        IntStream.range(0, servers)
                .mapToDouble(node -> metrics.getOrDefault(metric.of(node), Double.NaN))
                .max()
                .stream()
                .filter(Double::isFinite)
                .forEach(max -> metrics.put(metric.max(), max));
    }
}
