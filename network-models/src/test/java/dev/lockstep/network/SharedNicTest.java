package dev.lockstep.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.kernel.Simulation;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.NodeKinds;
import dev.lockstep.protocol.Placement;
import dev.lockstep.protocol.Places;
import dev.lockstep.random.Distribution;
import dev.lockstep.random.Mix;
import java.time.Duration;
import java.util.Collections;
import java.util.LongSummaryStatistics;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Ten replicas on one machine send to a client. The seed is fixed, and tolerances exceed three standard errors. */
class SharedNicTest {

    private static final int REPLICAS = 10;
    private static final int MESSAGES = 50_000;
    private static final int BYTES = 1_000 - 66;

    /** The time to transmit a message and its headers at the default 1 Gbps. */
    private static final double TRANSMISSION_NANOS = 8_000;

    private record Packet(long sentNanos) implements Message {
        @Override
        public int sizeBytes() {
            return BYTES;
        }
    }

    private final Cluster cluster = new Cluster(
            REPLICAS,
            1,
            Places.ONE,
            InitialRecords.NONE,
            new Placement(1, REPLICAS, 1, 1, Collections.emptySortedMap()),
            NodeKinds.NONE);
    private final ModeledNetwork network = new ModeledNetwork(
            NetworkConfig.defaults()
                    .withDatagrams()
                    .withTopology(Topology.mesh(Duration.ZERO))
                    .withBandwidth(Bandwidth.defaults()),
            cluster,
            1);
    private final Simulation simulation = Simulation.builder().network(network).build();
    private final LongSummaryStatistics latencies = new LongSummaryStatistics();

    @Test
    void messagesOfAllReplicasWaitInOneMd1Queue() {
        double load = 0.6;

        offer(load);

        assertThat(latencies.getAverage() - TRANSMISSION_NANOS)
                .isCloseTo(load * TRANSMISSION_NANOS / (2 * (1 - load)), withinPercentage(7));
        assertThat(IntStream.range(0, REPLICAS)
                        .mapToDouble(network.statistics()::sentNanos)
                        .sum())
                .isEqualTo(network.statistics().sharedNicNanos(0))
                .isEqualTo(MESSAGES * TRANSMISSION_NANOS);
        assertThat(network.statistics().sharedNicNanos(REPLICAS)).isZero();
    }

    @Test
    void aSaturatedNicDeliversItsRateAndDropsTheRest() {
        offer(2);

        assertThat(simulation.nowNanos() / (double) latencies.getCount())
                .isCloseTo(TRANSMISSION_NANOS, withinPercentage(1));
        assertThat(latencies.getCount() / (double) MESSAGES).isCloseTo(0.5, withinPercentage(6));
    }

    private void offer(double load) {
        IntStream.range(0, cluster.size()).forEach(node -> simulation.addNode(context -> new Relay()));
        Distribution gaps = Distribution.exponential(TRANSMISSION_NANOS / load);
        for (int i = 0; i < MESSAGES; i++) {
            simulation.runUntil(simulation.nowNanos() + (long) gaps.sample(Mix.mix(i, 1)));
            simulation.input(i % REPLICAS, new Packet(simulation.nowNanos()));
        }
        simulation.run();
    }

    private final class Relay implements Node {
        @Override
        public void start(NodeContext context) {}

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (cluster.isReplica(context.id())) {
                context.send(REPLICAS, message);
            } else {
                latencies.accept(context.monotonicNanos() - ((Packet) message).sentNanos);
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }
}
