package dev.lockstep.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsualDelayTest {

    private static final long MILLIS = 1_000_000;
    private static final AtomicLong CALLS = new AtomicLong();

    /** The links of one node take 100 ms from a time on, and each link takes an hour in one second of a hundred. */
    record Far(int node, long fromSeconds) implements LinkModel {
        @Override
        public long delayNanos(Link link) {
            CALLS.incrementAndGet();
            long second = link.timeNanos() / (1_000 * MILLIS);
            if (link.randomFor("stall", link.from(), link.to(), second) < 0.01) {
                return maxDelay().toNanos();
            }
            return (link.from() == node || link.to() == node) && second >= fromSeconds ? 100 * MILLIS : 0;
        }

        @Override
        public Duration maxDelay() {
            return Duration.ofHours(1);
        }
    }

    /** Is undefined for node 0. */
    record Partial(Duration maxDelay) implements LinkModel {
        @Override
        public long delayNanos(Link link) {
            return link.from() == 0 || link.to() == 0 ? -1 : maxDelay.toNanos();
        }
    }

    private static Duration roundTrip(LinkModel model, Cluster cluster) {
        return Networks.mesh(DurationDistribution.constant(Duration.ZERO))
                .withModel(model)
                .longestRoundTrip(cluster, 1, Duration.ofSeconds(1_000));
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 1", "2, 0, 0", "5, 4, 8", "12, 4, 3", "2, 200, 1", "17, 0, 16", "300, 2, 301", "300, 2, 77"})
    void theSlowestLinkCountsWithoutItsRareDelays(int replicas, int clients, int far) {
        assertThat(roundTrip(new Far(far, 0), new Cluster(replicas, clients))).hasMillis(200);
    }

    @Test
    void aDelayThatLastsForUnderATenthOfTheRunIsNotUsual() {
        assertThat(roundTrip(new Far(1, 970), new Cluster(3, 1))).isZero();
        assertThat(roundTrip(new Far(1, 500), new Cluster(3, 1)).toMillis()).isBetween(90L, 200L);
    }

    @Test
    void aLargeClusterCostsTwentySamplesPerNode() {
        CALLS.set(0);

        assertThat(roundTrip(new Far(1_234, 0), new Cluster(2_000, 4))).hasMillis(200);
        assertThat(CALLS.get()).isLessThan(20 * 2_004 + 7_000);
    }

    @Test
    void aLinkForWhichTheModelFailsIsLeftToTheRun() {
        assertThat(roundTrip(new Partial(Duration.ofMillis(7)), new Cluster(3, 0)))
                .hasMillis(14);
    }

    /** The 90th percentile is about ten times the scale. The means are infinite and 10 s. */
    @ParameterizedTest
    @CsvSource({"1", "1.0001"})
    void aMeshWithALongTailCountsItsPercentile(double shape) {
        Topology.Mesh mesh = new Topology.Mesh(new DurationDistribution.Pareto(Duration.ofMillis(1), shape));

        assertThat(mesh.hasLongTail()).isTrue();
        assertThat(mesh.longestRoundTrip(new Cluster(3, 0)).toMillis()).isBetween(10L, 40L);
    }

    @Test
    void anotherMeshCountsItsMean() {
        Topology.Mesh mesh = new Topology.Mesh(DurationDistribution.uniform(Duration.ZERO, Duration.ofMillis(10)));

        assertThat(mesh.hasLongTail()).isFalse();
        assertThat(mesh.longestRoundTrip(new Cluster(3, 0))).hasMillis(10);
    }
}
