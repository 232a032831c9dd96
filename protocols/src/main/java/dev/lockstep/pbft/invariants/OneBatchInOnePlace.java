package dev.lockstep.pbft.invariants;

import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.SequenceTable;
import dev.lockstep.protocol.Cluster;

/**
 * From one start to the next, a replica accepts one batch with a sequence number in a view (OSDI'99 §4.2), whatever its primary
 * says later.
 */
final class OneBatchInOnePlace extends PbftInvariant {

    private final SequenceTable[] digests;
    /** One more than the view. */
    private final SequenceTable[] views;

    OneBatchInOnePlace(Cluster cluster) {
        super(
                "one-batch-in-one-place",
                PbftEvent.Accepted.class,
                PbftEvent.CheckpointStable.class,
                PbftEvent.Recovered.class);
        digests = new SequenceTable[cluster.replicas()];
        views = new SequenceTable[cluster.replicas()];
        for (int replica = 0; replica < digests.length; replica++) {
            forget(replica);
        }
    }

    @Override
    void check(int node, PbftEvent event) {
        if (event instanceof PbftEvent.Accepted accepted) {
            long sequence = accepted.sequence();
            long digest = accepted.batch().digest();
            if (views[node].get(sequence) == accepted.view() + 1 && digests[node].get(sequence) != digest) {
                throw violation("replica " + node + " accepted two batches with sequence number " + sequence
                                + " in view " + accepted.view())
                        .rule("accepted-two-batches")
                        .nodes(node)
                        .index(sequence)
                        .term(accepted.view());
            }
            views[node].set(sequence, accepted.view() + 1);
            digests[node].set(sequence, digest);
        } else if (event instanceof PbftEvent.CheckpointStable stable) {
            digests[node].forgetUpTo(stable.sequence());
            views[node].forgetUpTo(stable.sequence());
        } else {
            forget(node);
        }
    }

    private void forget(int replica) {
        digests[replica] = new SequenceTable();
        views[replica] = new SequenceTable();
    }
}
