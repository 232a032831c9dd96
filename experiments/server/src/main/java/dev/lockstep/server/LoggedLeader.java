package dev.lockstep.server;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Roles;
import java.util.List;

/** The leader is the server that most recently logged a line that matches a pattern, unless it has crashed since. */
final class LoggedLeader implements Roles {
    private static final String LEADER = "leader";

    private final LogPattern announcement;
    private final Cluster cluster;
    private int leader = -1;

    LoggedLeader(String pattern, Cluster cluster) {
        this.announcement = new LogPattern(pattern);
        this.cluster = cluster;
    }

    @Override
    public List<String> names() {
        return List.of(LEADER);
    }

    @Override
    public int nodeIn(String role) {
        if (!role.equals(LEADER)) {
            throw new IllegalArgumentException("role=" + role + " must be " + LEADER);
        }
        return leader;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(LogLine.class, NodeLifecycle.Crashed.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof LogLine line && cluster.isReplica(node) && announcement.matches(line)) {
            leader = node;
        } else if (event instanceof NodeLifecycle.Crashed && node == leader) {
            leader = -1;
        }
    }
}
