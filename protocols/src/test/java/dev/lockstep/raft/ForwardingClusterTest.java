package dev.lockstep.raft;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ForwardingClusterTest {

    private static final Cluster THREE = new Cluster(3, 3);
    private static final RaftOptions OPTIONS =
            RaftCluster.OPTIONS.withTickTimers(true).withRequests(through());

    @Tag("ci")
    @ParameterizedTest
    @EnumSource(names = "LOCAL_STALE", mode = EnumSource.Mode.EXCLUDE)
    void underFaultsTheInvariantsHoldAndEveryOperationEnds(ReadMode mode) {
        for (long seed = 0; seed < 4; seed++) {
            RaftOptions options = OPTIONS.withReads(new ReadOptions(mode))
                    .withElections(new ElectionOptions(seed % 2 == 0, true, true, true))
                    .withLeaderPriorities(seed % 3 == 0 ? List.of(1, 2, 3, 0, 0) : List.of());
            RaftCluster.Counts counts =
                    RaftClusterTest.underFaults(seed, options).run().counts();

            assertThat(counts.succeeded + counts.abandoned).as("seed %d", seed).isEqualTo(500);
            assertThat(counts.succeeded).as("seed %d", seed).isGreaterThan(100);
        }
    }

    @Test
    void requestsAtAMemberWithoutAQuorumTimeOut() {
        RaftCluster cluster = cluster(OPTIONS.withRequests(through(1)))
                .isolate(ofSeconds(1), 0)
                .withCut(ofSeconds(1), (from, to) -> true);

        assertThat(cluster.run().counts().abandoned).isEqualTo(90);
    }

    @Test
    void theClientsOfAnUnreachableMemberFailOver() {
        assertThat(cluster(OPTIONS).isolate(ofSeconds(1), 1).run().counts().succeeded)
                .isEqualTo(90);
    }

    @Test
    void clientsUseOnlyTheListedMembers() {
        RaftCluster cluster = cluster(OPTIONS.withRequests(through(1))).isolate(ofSeconds(1), 1);

        assertThat(cluster.run().counts().succeeded).isZero();
    }

    @Test
    void theClientsOfARemovedMemberFailOver() {
        RaftCluster cluster = cluster(OPTIONS).withAction(ofSeconds(1), 1, new RaftAction.RemoveServer(1));

        assertThat(cluster.run().counts().actionsDone).containsExactly(1);
        assertThat(cluster.counts().succeeded).isEqualTo(90);
    }

    @Test
    void inconsistentOptionsAreRejected() {
        assertThatThrownBy(() -> cluster(OPTIONS.withRequests(through(3))))
                .hasMessage("requests.members=[3] must contain only servers from 0 to 2");
        assertThatThrownBy(() -> new RequestOptions(true, List.of(), Duration.ZERO, 0, Duration.ZERO, true, false))
                .hasMessageContaining("must be above zero with requests.forwarding=true");
        assertThatThrownBy(() -> new RequestOptions(false, List.of(), ofSeconds(1), 0, Duration.ZERO, true, false))
                .hasMessageContaining("giveUpAfter");
        assertThatThrownBy(() -> OPTIONS.withTimeouts(ofMillis(100), ofMillis(200), ofMillis(50)))
                .hasMessageContaining("at least 3 times heartbeatInterval");
    }

    private static RequestOptions through(Integer... members) {
        return new RequestOptions(true, List.of(members), ofSeconds(1), 0, Duration.ZERO, true, false);
    }

    private static RaftCluster cluster(RaftOptions options) {
        return new RaftCluster(1, THREE, options.withInitialState(new InitialState(1, 0, List.of())), ofSeconds(6))
                .withOperations(90, ofSeconds(2), ofMillis(10));
    }
}
