package dev.lockstep.server;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.hosting.LoggedException;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.scenario.NotEnabled;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The {@code forbidden-log-lines} check: no node logs a line that matches one of the patterns. Each pair of pattern and
 * logger is a rule of its own, and a logged exception is its site.
 */
final class ForbiddenLogLines implements Invariant {
    /** The patterns of each node, by id. */
    private final List<List<LogPattern>> patterns;

    private final boolean hasPatterns;
    private final Cluster cluster;

    /** The exception of each thread's next line. */
    private final Map<Writer, String> pending = new HashMap<>();

    private long lines;
    private boolean hasServerLogged;

    private record Writer(int node, String thread) {}

    ForbiddenLogLines(IntFunction<List<String>> ofNode, Cluster cluster) {
        this.cluster = cluster;
        this.patterns = IntStream.range(0, cluster.size())
                .mapToObj(
                        node -> ofNode.apply(node).stream().map(LogPattern::new).toList())
                .toList();
        this.hasPatterns = patterns.stream().anyMatch(own -> !own.isEmpty());
    }

    @Override
    public String name() {
        return ExternalSystem.FORBIDDEN_LOG_LINES;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(LogLine.class, LoggedException.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof LoggedException thrown) {
            pending.put(new Writer(node, thrown.thread()), thrown.identity());
        }
        if (!(event instanceof LogLine line)) {
            return;
        }
        lines++;
        String site = Objects.requireNonNullElse(pending.remove(new Writer(node, line.thread())), "");
        hasServerLogged |= cluster.isReplica(node) && !patterns.get(node).isEmpty();
        for (LogPattern pattern : patterns.get(node)) {
            if (pattern.matches(line)) {
                throw violation(cluster.nameOf(node, "node") + " logged: " + line.text())
                        .ruleAt("matches " + pattern + " in " + line.logger(), site)
                        .nodes(node);
            }
        }
    }

    @Override
    public List<Undecided> undecided() {
        return !hasPatterns || hasServerLogged
                ? List.of()
                : List.of(new Undecided(name(), "the servers", 0, "none logged a line that Lockstep can see"));
    }

    @Override
    public Examined examined() {
        return !hasPatterns ? NotEnabled.FORBIDDEN_LOG_LINES.examined() : Examined.of(lines, "log lines");
    }
}
