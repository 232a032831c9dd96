package dev.lockstep.replication;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;
import java.util.TreeMap;

/** A term has at most one leader (Raft, §5.2: election safety). */
final class OneLeaderPerTerm implements Invariant {

    private final TreeMap<Long, Integer> leaders = new TreeMap<>();
    private long elections;

    @Override
    public String name() {
        return "one-leader-per-term";
    }

    @Override
    public Examined examined() {
        return elections > 0
                ? Examined.of(elections, "elections")
                : Examined.nothing("no server reported that it became leader");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ReplicaEvent.BecameLeader elected) {
            elections++;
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
