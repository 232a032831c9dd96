package dev.lockstep.measure.latency;

import dev.lockstep.measure.KindLatency;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.latency.WindowedLatencies.Span;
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
    private final WindowedLatencies writes = new WindowedLatencies();
    private String latestPath = NO_PATH;
    private @Nullable WindowedLatencies latest;

    void recordWrite(long nanos, boolean isInWindow) {
        writes.add(nanos, isInWindow);
    }

    void recordRead(@Nullable String path, long nanos, boolean isInWindow) {
        String name = path == null ? NO_PATH : path;
        if (latest == null || !name.equals(latestPath)) {
            boolean isTracked = byPath.size() < MAX_PATHS || byPath.containsKey(name);
            latest = byPath.computeIfAbsent(isTracked ? name : NO_PATH, key -> new WindowedLatencies());
            latestPath = name;
        }
        latest.add(nanos, isInWindow);
    }

    KindLatency summary(String kind, long failed, long abandoned, Span span) {
        Map<String, LatencySummary> paths = new TreeMap<>();
        byPath.forEach((path, latencies) -> {
            LatencySample ofPath = new LatencySample();
            if (!path.equals(NO_PATH)) {
                latencies.addTo(ofPath, span);
            }
            if (ofPath.count() > 0) {
                paths.put(path, ofPath.summary());
            }
        });
        LatencySample all = new LatencySample();
        addTo(all, Access.READ, span);
        addTo(all, Access.WRITE, span);
        return new KindLatency(kind, failed, abandoned, all.summary(), paths);
    }

    void addTo(LatencySample sum, Access access, Span span) {
        (access == Access.READ ? byPath.values() : List.of(writes)).forEach(part -> part.addTo(sum, span));
    }
}
