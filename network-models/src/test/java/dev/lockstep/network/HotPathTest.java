package dev.lockstep.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.host.DropReason;
import dev.lockstep.host.Transmission;
import dev.lockstep.node.CongestionControl;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.random.Mix;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tagged slow because only those tests run with the optimizing compiler, as simulations do. */
@Tag("slow")
final class HotPathTest {

    private static final int MESSAGES = 200_000;
    private static final int MOST_ROUNDS = 100;
    private static final long NEXT_TO_NOTHING_BYTES = 10_000;

    /** A few hundred bytes are what the measurement itself may allocate; one byte for each message would be 200,000. */
    @ParameterizedTest
    @EnumSource(LinkOrdering.class)
    void aTransmissionThroughAllStagesAllocatesNothing(LinkOrdering ordering) {
        DurationDistribution extra = DurationDistribution.exponential(Duration.ofMillis(5));
        ModeledNetwork network = new ModeledNetwork(
                NetworkConfig.defaults()
                        .withTopology(Topology.regions("us-east-1", "eu-west-1"))
                        .withOrdering(ordering)
                        // under this loss a window would limit the rate, and hold a growing backlog
                        .withCongestionControl(CongestionControl.NONE)
                        .withLoss(0.01)
                        .withBurstLoss(BurstLoss.defaults())
                        .withCorruption(0.01)
                        .withDuplication(0.01, extra)
                        .withReordering(0.01, extra)
                        .withJitter(JitterEpisodes.defaults())
                        .withBandwidth(Bandwidth.defaults()),
                new Cluster(5, 0),
                1);
        network.activate(new ActiveRule(new LinkRule.Block(LinkSet.oneWay(5, List.of(0), List.of(1))), null));
        network.activate(new ActiveRule(
                new LinkRule.Degradation(
                        LinkSet.oneWay(5, List.of(1), List.of(2)), 1, DurationDistribution.ZERO, 0.1, 0.1, 0.1, 0.1),
                null));
        assertAllocatesNothing(network);
    }

    @Test
    void aTransmissionOverTheDefaultNetworkAllocatesNothing() {
        assertAllocatesNothing(new ModeledNetwork(NetworkConfig.defaults(), new Cluster(5, 0), 1));
    }

    private static void assertAllocatesNothing(ModeledNetwork network) {
        Reused message = new Reused();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        send(network, message, 0);
        long allocated = Long.MAX_VALUE;
        // the first rounds are for the compiler, which takes its time on a busy machine
        for (int round = 1; round <= MOST_ROUNDS && allocated >= NEXT_TO_NOTHING_BYTES; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            send(network, message, round * MESSAGES);
            allocated = threads.getCurrentThreadAllocatedBytes() - before;
        }
        assertThat(message.fates).isGreaterThan(MESSAGES);
        assertThat(allocated).isLessThan(NEXT_TO_NOTHING_BYTES);
    }

    private static void send(ModeledNetwork network, Reused message, int first) {
        for (int i = first; i < first + MESSAGES; i++) {
            message.from = i % 5;
            message.to = (i + 1 + i % 3) % 5;
            message.sentNanos = i * 50_000L;
            network.transmit(message);
        }
    }

    /** One object for all messages, as hosts have it. */
    private static final class Reused implements Transmission {

        private int from;
        private int to;
        private long sentNanos;
        private int fates;

        @Override
        public int from() {
            return from;
        }

        @Override
        public int to() {
            return to;
        }

        @Override
        public long sentNanos() {
            return sentNanos;
        }

        @Override
        public int sizeBytes() {
            return 100;
        }

        @Override
        public long draw(long purpose) {
            return Mix.key(1, purpose, from, to, sentNanos);
        }

        @Override
        public void deliver(long atNanos) {
            fates++;
        }

        @Override
        public void deliverDamaged(long atNanos) {
            fates++;
        }

        @Override
        public void drop(DropReason reason) {
            fates++;
        }
    }
}
