package org.example.microraft;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;
import java.util.TreeMap;
import org.example.microraft.MicroRaftEvent.Reported;

/** A term has one leader (Raft, §5.2: election safety). */
final class OneLeaderPerTerm implements Invariant {

    private final TreeMap<Integer, Integer> leaders = new TreeMap<>();

    @Override
    public String name() {
        return "one-leader-per-term";
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof Reported report && report.role().equals("LEADER")) {
            Integer before = leaders.putIfAbsent(report.term(), node);
            if (before != null && before != node) {
                throw violation("node " + before + " and node " + node + " both led in term " + report.term())
                        .rule("two-leaders")
                        .nodes(before, node)
                        .term(report.term());
            }
        }
    }
}
