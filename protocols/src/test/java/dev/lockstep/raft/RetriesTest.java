package dev.lockstep.raft;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.statemachine.Command;
import dev.lockstep.statemachine.Result;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RetriesTest {

    private static RaftOptions options(int maxUncommitted, Duration maxBackoff, boolean deduplicate) {
        return RaftCluster.OPTIONS.withRequests(
                new RequestOptions(false, List.of(), Duration.ZERO, maxUncommitted, maxBackoff, deduplicate, false));
    }

    @Test
    void aNewLeaderAppendsNoSecondCopyOfAnInheritedRequest() {
        assertThat(secondCopies(options(0, Duration.ZERO, false))).isPositive();
        assertThat(secondCopies(options(0, Duration.ZERO, true))).isZero();
    }

    @Test
    void byDefaultARetryStormAddsOneEntryPerRequest() {
        ServerUnderTest leader = ServerUnderTest.leaderWithLog(RaftOptions.DEFAULTS, 2);
        int length = leader.logTerms().size();

        for (int retry = 0; retry < 50; retry++) {
            for (int sequence = 1; sequence <= 20; sequence++) {
                leader.request(write(sequence));
            }
            leader.syncAll();
            leader.expire(RaftTimer.HEARTBEAT);
        }

        assertThat(leader.commitIndex()).isLessThanOrEqualTo(length);
        assertThat(leader.logTerms()).hasSize(length + 20);
    }

    @Test
    void aLeaderAtItsLimitRejectsNewRequestsUntilOneCommits() {
        ServerUnderTest leader = ServerUnderTest.leaderWithLog(options(1, Duration.ZERO, false), 2);
        leader.request(write(1));
        int length = leader.logTerms().size();

        leader.request(write(1));
        leader.request(write(2));
        assertThat(leader.context.sentTo(ServerUnderTest.CLIENT)).containsExactly(new ClientMessage.Overloaded());
        assertThat(leader.logTerms()).hasSize(length);

        leader.syncAll();
        leader.acknowledges(1, length);
        leader.acknowledges(2, length);
        leader.request(write(2));
        assertThat(leader.logTerms()).hasSize(length + 1);
    }

    @Test
    void withBackoffAndLoadSheddingEveryOperationSucceedsUnderFaults() {
        for (long seed = 0; seed < 4; seed++) {
            RaftCluster cluster = RaftClusterTest.underFaults(seed, options(20, ofSeconds(1), true));

            assertThat(cluster.run().counts().succeeded).as("seed %d", seed).isEqualTo(500);
        }
    }

    @Test
    void theLimitOfTheBackoffIsAboveTheRetryTimeout() {
        assertThatThrownBy(() -> options(0, ofMillis(200), false)).hasMessageContaining("must be above retryTimeout");
    }

    private static Command write(long sequence) {
        return new Command.Execute(ServerUnderTest.CLIENT, 2, sequence, 1, new KeyValueOperation.Get("key"));
    }

    /** Second copies that are applied after leaders crash under load. */
    private static int secondCopies(RaftOptions options) {
        AtomicInteger copies = new AtomicInteger();
        RaftCluster cluster =
                new RaftCluster(1, new Cluster(3, 10), options, ofSeconds(12), (timeNanos, node, event) -> {
                    if (event instanceof RaftEvent.EntriesApplied applied) {
                        for (int i = 0; i < applied.entries().size(); i++) {
                            copies.addAndGet(
                                    applied.result(i).verdict() == Result.Verdict.ANSWERED_FROM_SESSION ? 1 : 0);
                        }
                    }
                });
        cluster.withOperations(2000, ofSeconds(1), ofMillis(4))
                .withIsolations(ofSeconds(9), ofMillis(500))
                .run();
        assertThat(cluster.counts().succeeded).isEqualTo(2000);
        return copies.get();
    }
}
