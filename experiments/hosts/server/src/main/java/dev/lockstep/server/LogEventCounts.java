package dev.lockstep.server;

import dev.lockstep.hosting.LogLine;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.Measure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts the lines that match each pattern of {@code options.log.events}, so that a report can point out a wrong one. */
final class LogEventCounts implements Measure {

    /** The patterns of each node, by id. */
    private final List<Map<String, LogPattern>> patterns = new ArrayList<>();

    private final Map<String, Long> counts = new TreeMap<>();

    LogEventCounts(Kinds kinds, Cluster cluster) {
        for (int node = 0; node < cluster.size(); node++) {
            patterns.add(kinds.logOf(node).eventPatterns());
            patterns.get(node).keySet().forEach(name -> counts.put(name, 0L));
        }
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(LogLine.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof LogLine line) {
            patterns.get(node)
                    .forEach((name, pattern) -> counts.merge(name, pattern.matches(line) ? 1L : 0L, Long::sum));
        }
    }

    @Override
    public void report(long endNanos, Report report) {
        counts.forEach((name, count) -> report.put(ExternalSystem.LOG_EVENTS + name, count));
    }
}
