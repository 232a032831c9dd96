package dev.lockstep.server;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.NotEnabled;
import java.util.List;

/**
 * A cluster that serves clients has logged a line that matches the leader pattern. Otherwise the pattern is wrong
 * or the log is not visible, and every fault that targets the leader misses.
 */
final class LeaderLogged implements Invariant {
    private final LogPattern announcement;
    private final Cluster cluster;
    private long lines;
    private long announcements;
    private boolean hasServed;

    LeaderLogged(String pattern, Cluster cluster) {
        this.announcement = new LogPattern(pattern);
        this.cluster = cluster;
    }

    @Override
    public String name() {
        return "leader-logged";
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(LogLine.class, ClientEvent.Succeeded.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof LogLine line && node < cluster.servers()) {
            lines++;
            announcements += announcement.matches(line) ? 1 : 0;
        } else if (event instanceof ClientEvent.Succeeded) {
            hasServed = true;
        }
    }

    /** A single server is exempt, because it may run without an election. */
    @Override
    public void finish(long endNanos) {
        if (hasServed && announcements == 0 && cluster.servers() > 1) {
            throw violation("clients were served, but none of the servers' " + lines
                            + " log lines matches options.log.leader=" + announcement
                            + ", so no fault can target the leader")
                    .rule("pattern-never-matches");
        }
    }

    @Override
    public Examined examined() {
        if (cluster.clients() == 0) {
            return NotEnabled.NO_CLIENTS.examined();
        }
        return announcements == 0
                ? Examined.nothing("no server logged a line that matches options.log.leader")
                : Examined.of(announcements, "matching lines");
    }
}
