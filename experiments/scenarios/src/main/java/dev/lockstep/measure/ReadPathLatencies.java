package dev.lockstep.measure;

import dev.lockstep.measure.WindowedLatencies.Span;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The latencies of one kind of operation, by read path. Each latency is recorded once, and the paths are merged on
 * demand.
 */
final class ReadPathLatencies {

    private static final String NO_PATH = "";

    /** Operations on further paths are recorded without a path. */
    private static final int MAX_PATHS = 10;

    private final Map<String, WindowedLatencies> byPath = new TreeMap<>();
    private String latestPath = NO_PATH;
    private @Nullable WindowedLatencies latest;

    void record(@Nullable String path, long nanos, boolean isInWindow) {
        String name = path == null ? NO_PATH : path;
        if (latest == null || !name.equals(latestPath)) {
            boolean isTracked = byPath.size() < MAX_PATHS || byPath.containsKey(name);
            latest = byPath.computeIfAbsent(isTracked ? name : NO_PATH, key -> new WindowedLatencies(false));
            latestPath = name;
        }
        latest.add(nanos, isInWindow);
    }

    KindLatency summary(String kind, long failed, long abandoned, Span span) {
        Map<String, LatencySummary> paths = new TreeMap<>();
        byPath.forEach((path, latencies) -> paths.put(path, sum(List.of(latencies), span)));
        paths.values().removeIf(path -> path.count() == 0);
        LatencySummary all = paths.size() == 1 ? paths.values().iterator().next() : sum(byPath.values(), span);
        paths.remove(NO_PATH);
        return new KindLatency(kind, failed, abandoned, all, paths);
    }

    private static LatencySummary sum(Collection<WindowedLatencies> paths, Span span) {
        LatencySample all = new LatencySample();
        paths.forEach(path -> path.addTo(all, span));
        return all.summary();
    }
}
