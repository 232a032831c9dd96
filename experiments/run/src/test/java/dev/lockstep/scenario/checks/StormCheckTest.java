package dev.lockstep.scenario.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.byzantine.ForwardingContext;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StormCheckTest {

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: raft | latency: 1ms | 10ms
            protocol: raft | latency: 300ms | 1s
            protocol: raft | latency: 10ms, loss: 10% | 50ms
            protocol: raft, options: {searchInterval: 1ms, replication: {batchDelay: 1us}} | latency: 1ms | 10ms
            protocol: raft, options: {heartbeatInterval: 5ms} | latency: 1ms | 10ms
            protocol: pbft | latency: 1ms | 10ms
            protocol: pbft | latency: 300ms | 1s
            protocol: pbft | latency: 10ms, loss: 1%, ordering: DATAGRAM | 50ms
            protocol: anti-entropy | latency: 300ms | 1s
            protocol: rumor | latency: 10ms, loss: 10% | 50ms
            protocol: swim, options: {extensions: {userEvents: {enabled: true}}} | latency: 1ms | 10ms
            protocol: broadcast, options: {joinWindow: 1us} | latency: 10ms, loss: 1% | 50ms
            protocol: gossipsub, options: {validation: 1us} | latency: 300ms | 1s
            """)
    void aProtocolPassesUnlessItSendsFiftyTimesItsMessages(String system, String network, String hop) {
        Scenario scenario = Scenario.fromYaml("""
                {%s, nodes: 4, duration: 20s, network: {%s}, checks: {synchronousHop: %s},
                 workload: {openLoop: {rate: 5}}}""".formatted(system, network, hop));

        assertThat(failedCheck(scenario, 1)).isEmpty();
        assertThat(failedCheck(scenario, 50)).contains("no-storm");
    }

    private static Optional<String> failedCheck(Scenario scenario, int factor) {
        return Runner.prepare(scenario, 1, List.of(), node -> new Noisy(node, factor))
                .findViolation(ProgressListener.NONE)
                .map(violation -> violation.invariant());
    }

    private record Noise() implements Message {
        @Override
        public int sizeBytes() {
            return 1;
        }
    }

    /** Accompanies each message with others that their receiver ignores. */
    private static final class Noisy extends ForwardingContext implements Node {
        private final Node node;
        private final int factor;

        Noisy(Node node, int factor) {
            this.node = node;
            this.factor = factor;
        }

        @Override
        public void start(NodeContext context) {
            use(context);
            node.start(this);
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (!(message instanceof Noise)) {
                use(context);
                node.receive(this, from, message);
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {
            use(context);
            node.timeout(this, timer);
        }

        @Override
        public void send(int to, Message message) {
            host().send(to, message);
            for (int copy = 1; copy < factor; copy++) {
                host().send(to, new Noise());
            }
        }
    }
}
