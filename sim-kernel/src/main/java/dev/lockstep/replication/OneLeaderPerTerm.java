package dev.lockstep.replication;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;
import java.util.TreeMap;

/** A term has at most one leader (Raft, §5.2: election safety). */
final class OneLeaderPerTerm implements Invariant {

    private final TreeMap<Long, Integer> leaders = new TreeMap<>();

    @Override
    public String name() {
        return "one-leader-per-term";
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ReplicaEvent.BecameLeader elected) {
            Integer before = leaders.putIfAbsent(elected.term(), node);
            if (before != null && before != node) {
                throw violation("node " + before + " and node " + node + " both led in term " + elected.term())
                        .rule("two-leaders")
                        .nodes(before, node)
                        .term(elected.term());
            }
        }
    }
}
