package dev.lockstep.server;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.NodeKinds.Kind;
import dev.lockstep.protocol.Roles;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * The leader is the server that most recently logged a line that matches a pattern, unless it has crashed since. Each
 * kind of node other than the service may have its own, such as the {@code worker leader}.
 */
final class LoggedLeader implements Roles {
    private static final String LEADER = "leader";

    private final Map<String, Role> roles = new LinkedHashMap<>();

    private static final class Role {
        final Kind candidates;
        final LogPattern announcement;
        int holder = -1;

        Role(Kind candidates, String pattern) {
            this.candidates = candidates;
            this.announcement = new LogPattern(pattern);
        }
    }

    /** Returns the roles of a cluster whose replicas have these patterns, which may be empty. */
    static Roles of(IntFunction<String> patternOf, Cluster cluster) {
        LoggedLeader leaders = new LoggedLeader();
        List<Kind> kinds = cluster.kinds().isEmpty()
                ? List.of(new Kind("node", 0, cluster.replicas()))
                : cluster.kinds().all();
        for (Kind kind : kinds) {
            String pattern = patternOf.apply(kind.first());
            if (!pattern.isEmpty()) {
                leaders.roles.put(kind.first() == 0 ? LEADER : kind.name() + " " + LEADER, new Role(kind, pattern));
            }
        }
        return leaders.roles.isEmpty() ? Roles.NONE : leaders;
    }

    @Override
    public List<String> names() {
        return List.copyOf(roles.keySet());
    }

    @Override
    public int nodeIn(String name) {
        Role role = roles.get(name);
        if (role == null) {
            throw new IllegalArgumentException("role=" + name + " must be " + String.join(" or ", names()));
        }
        return role.holder;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(LogLine.class, NodeLifecycle.Crashed.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        for (Role role : roles.values()) {
            if (event instanceof LogLine line && role.candidates.contains(node) && role.announcement.matches(line)) {
                role.holder = node;
            } else if (event instanceof NodeLifecycle.Crashed && node == role.holder) {
                role.holder = -1;
            }
        }
    }
}
