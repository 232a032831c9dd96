package dev.lockstep.explore.hunt;

import dev.lockstep.host.ClassTable;
import dev.lockstep.host.Observer;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.node.ContentHash;
import dev.lockstep.node.DiagnosticEvent;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.random.Mix;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Derives the abstract states of a run from the events that replicas emit. A state is a pair of different event types
 * that followed each other at a replica, together with the number of occurrences, bucketed by powers of two.
 */
public final class Coverage implements Observer {

    private final Cluster cluster;
    private final ClassTable<Kind> kinds = new ClassTable<>(type -> new Kind(ContentHash.hash(type.getName())));
    private final Map<String, Kind> applicationKinds = new TreeMap<>();
    private final Set<Long> states = new HashSet<>();
    private final Kind[] last;
    private int kindCount;

    /** An event type, with the number of times that each other type has followed it. */
    private final class Kind {
        private final long hash;
        private final int number = kindCount++;
        private int[] followers = {};

        Kind(long hash) {
            this.hash = hash;
        }

        int countFollower(Kind next) {
            if (next.number >= followers.length) {
                followers = Arrays.copyOf(followers, 2 * kindCount);
            }
            return ++followers[next.number];
        }
    }

    /** Creates an observer for one run. */
    public Coverage(Cluster cluster) {
        this.cluster = cluster;
        this.last = new Kind[cluster.replicas()];
        Arrays.fill(last, new Kind(0));
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (!cluster.isReplica(node) || event instanceof DiagnosticEvent) {
            return;
        }
        Kind kind = event instanceof ApplicationEvent named
                ? applicationKinds.computeIfAbsent(named.name(), name -> new Kind(ContentHash.hash(name)))
                : kinds.get(event.getClass());
        Kind before = last[node];
        if (kind.number == before.number) {
            return;
        }
        last[node] = kind;
        int count = before.countFollower(kind);
        // count is a power of two
        if ((count & (count - 1)) == 0) {
            states.add(Mix.mix(Mix.mix(before.hash, kind.hash), count));
        }
    }

    /** Returns the hashes of the states reached so far. */
    public Set<Long> states() {
        return states;
    }
}
