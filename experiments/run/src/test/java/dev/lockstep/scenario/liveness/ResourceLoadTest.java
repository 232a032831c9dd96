package dev.lockstep.scenario.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.CostModel;
import dev.lockstep.host.DiskModel;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.network.ModeledNetwork;
import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Placement;
import dev.lockstep.random.Distribution;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.Collections;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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

    /** A message takes 0.1 ms of CPU time, so a burst of 1,000 fills a sample. */
    @ParameterizedTest
    @CsvSource({"100, 100", "500, 500", "2000, 1000"})
    void aCpuIsSaturatedOnlyWhileMessagesWait(int burst, long millis) {
        assertSaturatedFor(millis, burst, 0, context -> context.charge(CpuWork.NANOSECOND, 100_000));
    }

    /** Group commit serves a burst with at most two fsyncs. */
    @ParameterizedTest
    @CsvSource({"4, 100", "150, 1000"})
    void aSharedDiskIsSaturatedOnlyWhileSyncsArePending(long fsyncMillis, long millis) {
        assertSaturatedFor(millis, 100, fsyncMillis, context -> {
            context.storage().append("entry", 1);
            context.storage().sync(new Bulk(0));
        });
    }

    /** Gives a node ten bursts of messages in one second. */
    private static void assertSaturatedFor(long millis, int burst, long fsyncMillis, Consumer<NodeContext> work) {
        long milliNanos = 1_000_000;
        ModeledNetwork network = new ModeledNetwork(SCENARIO.network(), SCENARIO.cluster(), 1);
        try (Simulation simulation = Simulation.builder().build()) {
            simulation.hooks().shareMachines(new Placement(1, 1, 1, 1, Collections.emptySortedMap()), 1);
            DiskModel disk = new DiskModel(Distribution.constant((double) (fsyncMillis * milliNanos)), 0);
            simulation.addNode(context -> new Server(work), CostModel.FREE, disk);
            simulation.runUntil(0);
            ResourceLoad load = new ResourceLoad(simulation, network, 1, 0, milliNanos, false);
            for (int sample = 1; sample <= 10; sample++) {
                IntStream.range(0, burst).forEach(i -> simulation.input(0, new Bulk(1)));
                simulation.runUntil(sample * 100 * milliNanos);
                load.sample(simulation.nowNanos());
            }

            long endNanos = simulation.nowNanos();
            assertThat(load.saturated(IntStream.of(0), kind -> true, 0, endNanos, millis * milliNanos))
                    .isPresent();
            assertThat(load.saturated(IntStream.of(0), kind -> true, 0, endNanos, millis * milliNanos + 1))
                    .isEmpty();
        }
    }

    private record Server(Consumer<NodeContext> work) implements Node {
        @Override
        public void start(NodeContext context) {}

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (message.sizeBytes() > 0) {
                work.accept(context);
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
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
