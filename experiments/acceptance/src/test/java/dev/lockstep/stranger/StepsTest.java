package dev.lockstep.stranger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cluster.ClusterTest;
import dev.lockstep.cluster.TestCluster;

/** A third-party protocol in a step test. Its leader role is called {@code primary}. */
class StepsTest {

    @ClusterTest(protocol = "primary-backup", nodes = 3, seeds = 3)
    void theNextPrimaryHasTheWriteOfTheCrashedOne(TestCluster cluster) {
        cluster.put("x", "1");
        int primary = cluster.awaitLeader();
        cluster.crash(primary);
        int next = cluster.awaitLeaderOtherThan(primary);
        assertThat(cluster.get("x")).isEqualTo("1");
        assertThat(cluster.node(next).getClass().getPackageName()).isEqualTo("org.example.primarybackup");
    }
}
