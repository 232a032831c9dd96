package dev.lockstep.replication;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import java.util.TreeMap;

/** A member's term never decreases while it has its disk, and its commit index never decreases within an incarnation. */
final class NothingGoesBack implements Invariant {

    private final TreeMap<Integer, Integer> members = new TreeMap<>();
    private final TreeMap<Integer, Long> terms = new TreeMap<>();
    private final TreeMap<Integer, Long> ledTerms = new TreeMap<>();
    private final TreeMap<Integer, Long> commitIndexes = new TreeMap<>();
    private long compared;

    @Override
    public String name() {
        return "nothing-goes-back";
    }

    @Override
    public Examined examined() {
        return compared > 0
                ? Examined.of(compared, "terms and commit indexes")
                : new Examined(0, "terms and commit indexes", "no server reported its term or commit index twice");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ReplicaEvent.Status status) {
            Integer member = members.put(node, status.member());
            if (member != null && member != status.member()) {
                forgetTerms(node);
            }
            checkTerm(terms, node, status.term());
            checkCommitIndex(node, status.commitIndex());
        } else if (event instanceof ReplicaEvent.BecameLeader elected) {
            // compared separately, because a library may notify its listeners after it has moved on to a later term
            checkTerm(ledTerms, node, elected.term());
        } else if (event instanceof NodeLifecycle.Started || event instanceof ReplicaEvent.Restarted) {
            commitIndexes.remove(node);
        }
        if (NodeLifecycle.losesSyncedData(event)
                || (event instanceof ReplicaEvent.Restarted restarted && restarted.isNewMember())) {
            forgetTerms(node);
        }
    }

    private void forgetTerms(int node) {
        terms.remove(node);
        ledTerms.remove(node);
    }

    private void checkTerm(TreeMap<Integer, Long> latest, int node, long term) {
        Long before = latest.put(node, term);
        compared += before == null ? 0 : 1;
        if (before != null && term < before) {
            throw violation("node " + node + " went from term " + before + " to " + term)
                    .rule("term-decreased")
                    .nodes(node)
                    .term(before, term);
        }
    }

    private void checkCommitIndex(int node, long commitIndex) {
        Long before = commitIndexes.put(node, commitIndex);
        compared += before == null ? 0 : 1;
        if (before != null && commitIndex < before) {
            throw violation("node " + node + " had committed up to " + before + ", and now up to " + commitIndex)
                    .rule("commit-index-decreased")
                    .nodes(node)
                    .index(before, commitIndex);
        }
    }
}
