package dev.lockstep.scenario.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.network.ModeledNetwork;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Timer;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MachineSaturationTest {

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
        MachineSaturation saturation = new MachineSaturation(SCENARIO, SCENARIO.cluster(), network);
        Invariant own = saturation.guard(new MissedBound(), limited, BOUND);
        Invariant other = saturation.guard(new MissedBound(), 1 - limited, BOUND);
        try (Simulation simulation = Simulation.builder().network(network).build()) {
            for (int node = 0; node < SCENARIO.cluster().size(); node++) {
                simulation.addNode(context -> new BulkSender(3 * limited));
            }
            saturation.watch(simulation);
            simulation.runUntil(BOUND.toNanos());

            own.finish(BOUND.toNanos());

            assertThat(own.undecided()).singleElement().asString().contains("congestion window");
            assertThatThrownBy(() -> other.finish(BOUND.toNanos())).isInstanceOf(InvariantViolation.class);
        }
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

    private static final class MissedBound implements Invariant {
        @Override
        public String name() {
            return "bound";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {}

        @Override
        public void finish(long endNanos) {
            throw violation("missed");
        }
    }
}
