package dev.lockstep.raft;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Shutdown;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AutomaticTransfersTest {

    private final List<String> events = new ArrayList<>();

    @Test
    void aFollowerIsReadyToStopAtOnce() {
        stop(cluster(3, RaftCluster.OPTIONS), 1);

        assertThat(events).containsExactly("1 ready");
    }

    @Test
    void theOnlyServerIsReadyToStopAtOnce() {
        stop(cluster(1, RaftCluster.OPTIONS), 0);

        assertThat(events).containsExactly("0 ready");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aStoppingLeaderTransfersToAFollowerThatResponds(int unreachable) {
        stop(cluster(3, RaftCluster.OPTIONS).isolate(ofSeconds(1), unreachable), 0);

        assertThat(events).containsExactly((3 - unreachable) + " elected", "0 ready");
    }

    @Test
    void aLeaderStopsEvenIfTheTransferFails() {
        stop(cluster(3, RaftCluster.OPTIONS).isolate(ofSeconds(2), 0), 0);

        assertThat(events).contains("0 ready");
    }

    @Test
    void leadershipMovesToTheHighestReachablePriorityAndStays() {
        RaftCluster cluster = cluster(5, RaftCluster.OPTIONS.withLeaderPriorities(List.of(0, 1, 9, 2, 0)))
                .isolate(ofMillis(0), 2)
                .withOperations(300, ofMillis(0), ofMillis(10));

        assertThat(cluster.run().counts().succeeded).isEqualTo(300);
        assertThat(events).endsWith("3 elected").hasSizeLessThanOrEqualTo(2);
    }

    @Test
    void thereIsOnePriorityPerServer() {
        assertThatThrownBy(() -> cluster(3, RaftCluster.OPTIONS.withLeaderPriorities(List.of(1))))
                .hasMessage("leaderPriorities=[1] must have one value for each of the 3 servers");
    }

    private static void stop(RaftCluster cluster, int server) {
        cluster.simulation().schedule(ofSeconds(2).toNanos(), host -> host.input(server, new Shutdown()));
        cluster.run();
    }

    private RaftCluster cluster(int servers, RaftOptions options) {
        RaftOptions led = options.withInitialState(new InitialState(1, 0, List.of()));
        return new RaftCluster(1, new Cluster(servers, 1), led, ofSeconds(5), (timeNanos, node, event) -> {
            if (event instanceof Shutdown.Ready) {
                events.add(node + " ready");
            } else if (event instanceof RaftEvent.LeaderElected) {
                events.add(node + " elected");
            }
        });
    }
}
