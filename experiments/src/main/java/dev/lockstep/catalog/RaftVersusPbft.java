package dev.lockstep.catalog;

import dev.lockstep.experiment.Experiment;
import dev.lockstep.metric.Metrics;
import dev.lockstep.scenario.Catalog;

/**
 * Compares {@link RaftQuorums} with {@link PbftQuorums} as the cluster grows, in runs that are paired by seed.
 *
 * <p>What to expect: Raft's messages per operation grow linearly with the number of nodes, and PBFT's quadratically.
 */
public final class RaftVersusPbft {

    private RaftVersusPbft() {}

    /** Prints the significant differences and writes {@code raft-versus-pbft.html}. */
    public static void main(String[] args) {
        Experiment.of(Catalog.named("raft-quorums").orElseThrow().scenario())
                .compareWith(Catalog.named("pbft-quorums").orElseThrow().scenario())
                .vary("nodes", 4, 7, 16)
                .seeds(1, 5)
                .measure(Metrics.LATENCY_P50, Metrics.MESSAGES_PER_OPERATION)
                .run()
                .printSummary()
                .report("raft-versus-pbft.html")
                .assertSafe();
    }
}
