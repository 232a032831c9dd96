package dev.lockstep.scenario.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.CostModel;
import dev.lockstep.host.DiskModel;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.network.ModeledNetwork;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.random.Distribution;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinalSaturationTest {
    private static final long MILLISECOND = 1_000_000;
    private static final long END_NANOS = 8_000 * MILLISECOND;

    @ParameterizedTest
    @CsvSource({"10, 20, none", "10, 10, none", "10, 5, disk", "200, 200, disk", "200, 1000, none"})
    void aDiskIsSaturatedIfItsQueueGrowsOrItIsBusyWithLongSyncs(long syncMillis, long periodMillis, String expected) {
        ModeledNetwork network = new ModeledNetwork(NetworkConfig.defaults(), new Cluster(1, 0), 1);
        try (Simulation simulation = Simulation.builder().network(network).build()) {
            simulation.addNode(
                    context -> new Writer(periodMillis * MILLISECOND),
                    CostModel.FREE,
                    new DiskModel(Distribution.constant(0), (double) (syncMillis * MILLISECOND)));
            FinalSaturation saturation = new FinalSaturation(simulation, network, 1, 0, END_NANOS);

            simulation.runUntil(saturation.sample());
            saturation.sample();
            simulation.runUntil(END_NANOS);

            assertThat(saturation.resource().orElse("none")).isEqualTo(expected);
        }
    }

    private enum Timers implements Timer {
        WRITE
    }

    private record Synced(int sizeBytes) implements Message {}

    /** Syncs one byte in each period. */
    private record Writer(long periodNanos) implements Node {
        @Override
        public void start(NodeContext context) {
            context.setTimer(Timers.WRITE, periodNanos);
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {}

        @Override
        public void timeout(NodeContext context, Timer timer) {
            context.storage().append("x", 1);
            context.storage().sync(new Synced(0));
            start(context);
        }
    }
}
