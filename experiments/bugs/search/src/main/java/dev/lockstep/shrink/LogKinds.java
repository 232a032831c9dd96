package dev.lockstep.shrink;

import dev.lockstep.host.Observer;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.LogContext;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Counts the kinds of lines that a run's replicas log, and remembers the latest kinds of each replica. */
@Internal
public final class LogKinds implements Observer {

    /** Enough for a replica to join a leader. More would include the incidental errors of the fault before that. */
    private static final int RECENT_KINDS = 40;

    private final Cluster cluster;
    private final Map<String, Long> counts = new HashMap<>();

    /** The latest distinct kinds of each replica, oldest first. */
    private final Map<Integer, Set<String>> recent = new HashMap<>();

    public LogKinds(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(LogLine.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof LogLine line && cluster.isReplica(node)) {
            String kind = line.kind();
            counts.merge(kind, 1L, Long::sum);
            Set<String> kinds = recent.computeIfAbsent(node, first -> new LinkedHashSet<>());
            kinds.remove(kind);
            kinds.add(kind);
            if (kinds.size() > RECENT_KINDS) {
                kinds.remove(kinds.iterator().next());
            }
        }
    }

    /** Returns the number of lines of each kind. */
    public Map<String, Long> counts() {
        return counts;
    }

    /** Returns the latest kinds of the replicas that a violation names. */
    List<String> before(Violation violation) {
        return Stream.concat(Stream.of(violation.node()), violation.facts().nodes().stream())
                .flatMap(node -> recent.getOrDefault(node, Set.of()).stream())
                .distinct()
                .toList();
    }

    /** Returns the capsule of the observed run, with its log context if anything was logged. */
    public Capsule capsule(Run run, Violation violation) {
        return Capsule.of(run, violation)
                .withLog(counts.isEmpty() ? null : new LogContext(before(violation), List.of(), List.of()));
    }
}
