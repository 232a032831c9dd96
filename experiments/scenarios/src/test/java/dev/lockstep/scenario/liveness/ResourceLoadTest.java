package dev.lockstep.scenario.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.kernel.Simulation;
import dev.lockstep.network.ModeledNetwork;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ResourceLoadTest {

    private static final Duration BOUND = Duration.ofSeconds(5);

    /** Each machine has a replica of both groups. */
    private static final Scenario SCENARIO = Scenario.fromYaml("""
            protocol: raft
            groups: 2
            nodes: 6
            clients: 2
            machines: {count: 3}
            network: {topology: {mesh: {delay: 10ms}}, loss: 0.02, congestionControl: RENO}
            """);

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aCongestionWindowExcusesOnlyItsOwnGroup(int limited) {
        ModeledNetwork network = new ModeledNetwork(SCENARIO.network(), SCENARIO.cluster(), 1);
        try (Simulation simulation = Simulation.builder().network(network).build()) {
            for (int node = 0; node < SCENARIO.cluster().size(); node++) {
                simulation.addNode(context -> new BulkSender(3 * limited));
            }
            ResourceLoad load = new ResourceLoad(simulation, network, 6, 0, 1_000_000, false);
            long endNanos = BOUND.toNanos();
            simulation.runUntil(endNanos);
            load.sample(endNanos);

            assertThat(load.saturated(replicasOf(limited), kind -> true, 0, endNanos, endNanos / 4))
                    .contains(new ResourceLoad.Resource(3 * limited, ResourceLoad.WINDOW));
            assertThat(load.saturated(replicasOf(1 - limited), kind -> true, 0, endNanos, 0))
                    .isEmpty();
        }
    }

    private static IntStream replicasOf(int group) {
        return IntStream.range(3 * group, 3 * group + 3);
    }

    private record Bulk(int sizeBytes) implements Message {}

    private record BulkSender(int sender) implements Node {
        @Override
        public void start(NodeContext context) {
            if (context.id() == sender) {
                context.send(sender + 1, new Bulk(10_000_000));
            }
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {}

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }
}
