package org.example.microraft;

import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import java.util.TreeMap;
import org.example.microraft.MicroRaftEvent.Reported;

/**
 * The term of a member never goes back, not even by a crash that leaves its disk; what it has committed does not while it is up.
 */
final class NothingGoesBack implements Invariant {

    private final TreeMap<Integer, Reported> latest = new TreeMap<>();

    @Override
    public String name() {
        return "nothing-goes-back";
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof Reported report) {
            Reported before = latest.put(node, report);
            if (before == null || before.life() != report.life()) {
                return;
            }
            if (report.term() < before.term()) {
                throw violation("node " + node + " went from term " + before.term() + " to " + report.term())
                        .rule("term-decreased")
                        .nodes(node)
                        .term(before.term(), report.term());
            }
            if (report.commitIndex() < before.commitIndex()) {
                throw violation("node " + node + " had committed up to " + before.commitIndex() + ", and now up to "
                                + report.commitIndex())
                        .rule("commit-index-decreased")
                        .nodes(node)
                        .index(before.commitIndex(), report.commitIndex());
            }
        } else if (NodeLifecycle.losesSyncedData(event)) {
            latest.remove(node);
        } else if (event instanceof MicroRaftEvent.Began) {
            // what is committed is learned again from the leader
            latest.computeIfPresent(
                    node, (same, before) -> new Reported(before.life(), before.role(), before.term(), 0));
        }
    }
}
