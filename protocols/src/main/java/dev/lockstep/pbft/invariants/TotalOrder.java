package dev.lockstep.pbft.invariants;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.protocol.Cluster;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks that replicas execute only committed batches, in sequence number order and without gaps. After a state
 * transfer, execution continues from the transferred checkpoint.
 */
final class TotalOrder extends PbftInvariant {

    private final RecentBatches batches;
    private final CommittedBatches committed;
    private final long[] executed;

    /** By replica and sequence number, the commits from before its recovery completed that it has not executed yet. */
    private final List<NavigableMap<Long, PbftEvent.Committed>> earlyCommits;

    TotalOrder(Cluster cluster, CommittedBatches committed, RecentBatches batches) {
        super(
                "total-order",
                PbftEvent.Executed.class,
                PbftEvent.ExecutedTentatively.class,
                PbftEvent.StateTransferred.class,
                PbftEvent.Recovered.class,
                PbftEvent.RecoveryCompleted.class);
        this.batches = batches;
        this.committed = committed;
        executed = new long[cluster.replicas()];
        earlyCommits = Stream.<NavigableMap<Long, PbftEvent.Committed>>generate(TreeMap::new)
                .limit(cluster.replicas())
                .toList();
    }

    /** Follows a replica that is not trusted yet. It may commit a batch before any other does, and execute it once it has recovered. */
    void followUntrusted(int replica, PbftEvent event) {
        if (event instanceof PbftEvent.Committed commit) {
            earlyCommits.get(replica).put(commit.sequence(), commit);
        } else if (event instanceof PbftEvent.Executed execution) {
            earlyCommits.get(replica).headMap(execution.sequence(), true).clear();
        } else if (event instanceof PbftEvent.Recovered) {
            earlyCommits.get(replica).clear();
        }
    }

    @Override
    void check(int node, PbftEvent event) {
        if (event instanceof PbftEvent.Executed execution) {
            long sequence = execution.sequence();
            requireNext(node, sequence);
            executed[node] = sequence;
            PbftEvent.Committed early = earlyCommits.get(node).isEmpty()
                    ? null
                    : earlyCommits.get(node).remove(sequence);
            if (early != null) {
                committed.commit(node, sequence, early.view(), early.digest());
            }
            if (committed.digest(sequence) != execution.batch().digest() && sequence > committed.horizon()) {
                throw uncommitted(node, sequence, execution.batch().digest());
            }
        } else if (event instanceof PbftEvent.ExecutedTentatively tentative) {
            requireNext(node, tentative.sequence());
        } else if (event instanceof PbftEvent.StateTransferred transferred) {
            if (transferred.sequence() <= executed[node]) {
                throw violation("replica " + node + " rolled back from batch " + executed[node]
                                + " to the state after batch " + transferred.sequence())
                        .rule("state-rolled-back")
                        .nodes(node)
                        .index(executed[node], transferred.sequence());
            }
            executed[node] = transferred.sequence();
        } else if (event instanceof PbftEvent.Recovered recovered) {
            executed[node] = recovered.sequence();
        } else if (event instanceof PbftEvent.RecoveryCompleted completed) {
            executed[node] = completed.executed();
        }
    }

    private void requireNext(int node, long sequence) {
        if (sequence != executed[node] + 1) {
            throw violation("replica " + node + " executed batch " + sequence + " after " + executed[node])
                    .rule("out-of-order")
                    .nodes(node)
                    .index(sequence, executed[node]);
        }
    }

    private InvariantViolation uncommitted(int node, long sequence, long digest) {
        int other = committed.committer(sequence);
        InvariantViolation violation = violation(
                        "replica " + node + " executed a batch with sequence number " + sequence
                                + (other < 0
                                        ? " that is not committed"
                                        : " that differs from the one replica " + other + " committed"))
                .rule("uncommitted-batch")
                .nodes(node, other)
                .index(sequence);
        return other < 0
                ? batches.withBatch(violation, sequence, digest)
                : batches.withConflict(violation, sequence, digest, committed.digest(sequence));
    }
}
