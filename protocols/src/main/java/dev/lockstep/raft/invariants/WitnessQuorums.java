package dev.lockstep.raft.invariants;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.LogSlice;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RaftOptions;
import java.util.Map;
import java.util.TreeMap;

/**
 * Compares logs for {@link RaftQuorumRule}. A witness cannot lead, and does not vote for a server whose log is
 * behind its own (§5.4.1). Any other voter that is ahead of a candidate could lead instead, so it always counts.
 */
final class WitnessQuorums {

    private final RaftOptions options;
    private final long[] lastIndexes;
    private final long[] lastTerms;

    /** The term at each snapshot's index, which a recovered server does not report. */
    private final Map<Long, Long> snapshotTerms = new TreeMap<>();

    WitnessQuorums(RaftOptions options, Cluster cluster) {
        this.options = options;
        lastIndexes = new long[cluster.replicas()];
        lastTerms = new long[cluster.replicas()];
    }

    /**
     * Tracks the last index and term of each log. A truncation is followed by an append in the same step, so it needs
     * no handling.
     */
    void follow(int node, ProtocolEvent event) {
        if (event instanceof RaftEvent.EntriesAppended appended) {
            endsWith(node, appended.firstIndex() - 1, 0, appended.entries());
        } else if (event instanceof RaftEvent.SnapshotTaken taken) {
            snapshotTerms.put(taken.lastIndex(), taken.lastTerm());
        } else if (event instanceof RaftEvent.SnapshotInstalled installed) {
            endsWith(node, installed.lastIndex(), installed.lastTerm(), LogSlice.EMPTY);
        } else if (event instanceof RaftEvent.Recovered recovered) {
            long base = recovered.snapshotIndex();
            endsWith(node, base, snapshotTerms.getOrDefault(base, 0L), recovered.entries());
        }
    }

    boolean counts(int member, int leader) {
        return !options.isWitness(leader) && !(options.isWitness(member) && isAhead(member, leader));
    }

    /** Returns whether a server's log is more up to date than another's. */
    boolean isAhead(int server, int other) {
        return lastTerms[server] == lastTerms[other]
                ? lastIndexes[server] > lastIndexes[other]
                : lastTerms[server] > lastTerms[other];
    }

    String obstacle() {
        return "a witness never leads, and votes for no server whose log is behind its own";
    }

    private void endsWith(int server, long previousIndex, long previousTerm, LogSlice entries) {
        lastIndexes[server] = previousIndex + entries.size();
        lastTerms[server] = entries.isEmpty()
                ? previousTerm
                : entries.get(entries.size() - 1).term();
    }
}
