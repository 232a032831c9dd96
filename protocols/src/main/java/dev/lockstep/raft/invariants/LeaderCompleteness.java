package dev.lockstep.raft.invariants;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RaftMessage;
import java.util.Map;
import java.util.TreeMap;

/**
 * The {@code leader-completeness} check: if a log entry is committed in a given term, then it is present in the logs of
 * the leaders for all higher-numbered terms (Figure 3, §5.4). No server without such an entry could be elected.
 */
final class LeaderCompleteness extends RaftInvariant {

    private final ReplicaLogs logs;
    // The last entry that the leader of each past term committed.
    private final TreeMap<Long, Commit> ended = new TreeMap<>();
    private long committingTerm;
    private long committedIndex;
    private long committedHash;
    private int committer = RaftMessage.NOBODY;
    private long newestTerm;
    private int newestLeader = RaftMessage.NOBODY;

    LeaderCompleteness(Cluster cluster, ReplicaLogs logs) {
        super(
                "leader-completeness",
                cluster,
                RaftEvent.CommitAdvanced.class,
                RaftEvent.LeaderElected.class,
                RaftEvent.RoleChanged.class,
                RaftEvent.LogCompacted.class,
                RaftEvent.Recovered.class);
        this.logs = logs;
    }

    @Override
    boolean survivesDiskLoss(int node) {
        if (node == newestLeader) {
            newestLeader = RaftMessage.NOBODY;
        }
        return true;
    }

    @Override
    void check(int node, RaftEvent event) {
        if (event instanceof RaftEvent.CommitAdvanced advanced) {
            if (advanced.leader()) {
                committed(node, advanced);
            }
        } else if (event instanceof RaftEvent.LeaderElected elected) {
            elected(node, elected.term());
        } else if (event instanceof RaftEvent.LogCompacted) {
            // Every server has compacted these entries.
            ended.values().removeIf(commit -> commit.index < logs.horizon());
        } else if (node == newestLeader
                && (event instanceof RaftEvent.RoleChanged || event instanceof RaftEvent.Recovered)) {
            newestLeader = RaftMessage.NOBODY;
        }
    }

    private void committed(int node, RaftEvent.CommitAdvanced advanced) {
        Commit commit = new Commit(node, advanced.commitIndex(), logs.prefixHash(node, advanced.commitIndex()));
        if (advanced.term() == committingTerm) {
            committedIndex = commit.index;
            committedHash = commit.prefixHash;
            committer = node;
        } else if (advanced.term() > committingTerm) {
            ended.put(committingTerm, new Commit(committer, committedIndex, committedHash));
            committingTerm = advanced.term();
            committedIndex = commit.index;
            committedHash = commit.prefixHash;
            committer = node;
        } else {
            ended.merge(advanced.term(), commit, (a, b) -> a.index > b.index ? a : b);
        }
        // The leader of an earlier term may commit an entry after its successor has been elected.
        if (newestLeader != RaftMessage.NOBODY && advanced.term() < newestTerm) {
            require(newestLeader, newestTerm, commit, advanced.term());
        }
    }

    private void elected(int node, long term) {
        if (term > newestTerm) {
            newestTerm = term;
            newestLeader = node;
        }
        if (committingTerm < term) {
            require(node, term, new Commit(committer, committedIndex, committedHash), committingTerm);
        }
        for (Map.Entry<Long, Commit> earlier : ended.headMap(term).entrySet()) {
            require(node, term, earlier.getValue(), earlier.getKey());
        }
    }

    private void require(int leader, long term, Commit commit, long committedIn) {
        if (!logs.holds(leader, commit.index, commit.prefixHash)) {
            InvariantViolation violation = violation("leader " + leader + " of term " + term + " lacks entry "
                            + commit.index + " or one before it, committed in term " + committedIn)
                    .rule("committed-entry-missing")
                    .nodes(leader, commit.server)
                    .index(commit.index)
                    .term(term, committedIn);
            throw logs.recent().withDifference(violation, leader, commit.index, commit.prefixHash);
        }
    }

    private record Commit(int server, long index, long prefixHash) {}
}
