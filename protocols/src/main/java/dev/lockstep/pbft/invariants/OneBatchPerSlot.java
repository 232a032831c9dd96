package dev.lockstep.pbft.invariants;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.SequenceTable;
import dev.lockstep.protocol.Cluster;

/**
 * Checks that, between restarts, a replica accepts at most one batch per view and sequence number, even if its primary
 * equivocates (OSDI'99 §4.2).
 */
final class OneBatchPerSlot extends PbftInvariant {

    private final long watermarkDistance;
    private final RecentBatches batches;
    private final SequenceTable[] digests;
    /** The view of each accepted batch, plus one so that 0 means absent. */
    private final SequenceTable[] views;

    OneBatchPerSlot(Cluster cluster, long watermarkDistance, RecentBatches batches) {
        super(
                "one-batch-in-one-place",
                PbftEvent.Accepted.class,
                PbftEvent.CheckpointStable.class,
                PbftEvent.Recovered.class);
        this.watermarkDistance = watermarkDistance;
        this.batches = batches;
        digests = new SequenceTable[cluster.replicas()];
        views = new SequenceTable[cluster.replicas()];
        for (int replica = 0; replica < digests.length; replica++) {
            reset(replica);
        }
    }

    @Override
    void check(int node, PbftEvent event) {
        if (event instanceof PbftEvent.Accepted accepted) {
            long sequence = accepted.sequence();
            long digest = accepted.batch().digest();
            if (views[node].get(sequence) == accepted.view() + 1 && digests[node].get(sequence) != digest) {
                InvariantViolation violation = violation(
                                "replica " + node + " accepted two batches with sequence number " + sequence
                                        + " in view " + accepted.view())
                        .rule("accepted-two-batches")
                        .nodes(node)
                        .index(sequence)
                        .term(accepted.view());
                throw batches.withConflict(violation, sequence, digest, digests[node].get(sequence));
            }
            views[node].set(sequence, accepted.view() + 1);
            digests[node].set(sequence, digest);
        } else if (event instanceof PbftEvent.CheckpointStable stable) {
            discardUpTo(node, stable.sequence());
        } else if (event instanceof PbftEvent.Recovered recovered) {
            reset(node);
            // the restored checkpoint need not be stable, so the log may begin below it
            discardUpTo(node, recovered.sequence() - watermarkDistance);
        }
    }

    private void discardUpTo(int replica, long sequence) {
        digests[replica].discardUpTo(sequence);
        views[replica].discardUpTo(sequence);
    }

    private void reset(int replica) {
        digests[replica] = new SequenceTable();
        views[replica] = new SequenceTable();
    }
}
