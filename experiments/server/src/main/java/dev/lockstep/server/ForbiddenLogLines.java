package dev.lockstep.server;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.List;

/** No node logs a line that matches one of the patterns. Each pair of pattern and logger is a rule of its own. */
final class ForbiddenLogLines implements Invariant {
    private final List<LogPattern> patterns;
    private final Cluster cluster;
    private long lines;
    private boolean hasServerLogged;

    ForbiddenLogLines(List<String> patterns, Cluster cluster) {
        this.cluster = cluster;
        this.patterns = patterns.stream().map(LogPattern::new).toList();
    }

    @Override
    public String name() {
        return "forbidden-log-lines";
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(LogLine.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (!(event instanceof LogLine line)) {
            return;
        }
        lines++;
        hasServerLogged |= cluster.isReplica(node);
        for (LogPattern pattern : patterns) {
            if (pattern.matches(line)) {
                throw violation("node " + node + " logged: " + line.text())
                        .rule("matches " + pattern + " in " + line.logger())
                        .nodes(node);
            }
        }
    }

    @Override
    public List<Undecided> undecided() {
        return patterns.isEmpty() || hasServerLogged
                ? List.of()
                : List.of(new Undecided(name(), "the servers", 0, "none logged a line that Lockstep can see"));
    }

    @Override
    public Examined examined() {
        return patterns.isEmpty()
                ? Examined.nothing("options.log.forbidden is empty")
                : Examined.of(lines, "log lines");
    }
}
