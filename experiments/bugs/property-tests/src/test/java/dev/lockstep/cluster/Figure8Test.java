package dev.lockstep.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.raft.RaftEvent;

/** Raft §5.4.2. Nodes 0 to 4 are the paper's S1 to S5, and each entry is the no-op that a new leader appends. */
class Figure8Test {

    @ClusterTest(protocol = "raft", nodes = 5, clients = 0, set = "options.replication.maxBatchEntries=1")
    void anEntryOfAnOlderTermIsNotCommittedByCountingReplicas(TestCluster cluster) {
        Messages appends = cluster.messages().ofKind("AppendEntries");
        MessageRule blocked = appends.to(2, 3, 4).drop();
        elect(cluster, 0); // (a) S1 replicates its entry to S2 only
        cluster.runUntil(() -> cluster.storage(1).endPosition() == 1);
        cluster.crash(0);
        elect(cluster, 4); // (b) S5 appends another entry at the same index
        cluster.crash(4);
        cluster.restart(0);
        elect(cluster, 0); // (c) S1 replicates the old entry to S3, but not its new one
        appends.to(3, 4).drop();
        blocked.release();
        cluster.runUntil(() -> cluster.storage(2).endPosition() == 1);
        appends.to(2).drop();
        cluster.runUntil("S1 steps down", () -> cluster.nodeIn("leader").isEmpty());
        assertThat(cluster.events(RaftEvent.CommitAdvanced.class)).isEmpty(); // although a majority has it
        cluster.crash(0);
        cluster.restart(4);
        elect(cluster, 4); // (d) S5 overwrites it
        cluster.heal();
        cluster.runUntil(() -> !cluster.events(2, RaftEvent.LogTruncated.class).isEmpty());
    }

    private static void elect(TestCluster cluster, int node) {
        Messages campaigns = cluster.messages().ofKind("RequestPreVote");
        MessageRule rivals = campaigns.where(sent -> sent.from() != node).drop();
        cluster.runUntil(() -> cluster.nodeIn("leader").orElse(-1) == node);
        rivals.release();
    }
}
