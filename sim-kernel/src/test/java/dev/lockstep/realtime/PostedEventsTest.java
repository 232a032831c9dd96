package dev.lockstep.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PostedEventsTest {

    private record Numbered(int number) implements ProtocolEvent {}

    private static final class Idle implements Node {
        @Override
        public void start(NodeContext context) {}

        @Override
        public void receive(NodeContext context, int from, Message message) {}

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }

    @Test
    void eventsThatArePostedBeforeTheRunArriveInOrderAtTimeZero() {
        List<String> observed = new ArrayList<>();
        RealTimeHost host = RealTimeHost.builder()
                .observer((nanos, node, event) -> {
                    if (event instanceof Numbered numbered) {
                        observed.add(numbered.number + " of " + node + " at " + nanos);
                    }
                })
                .build();
        host.addClient(context -> new Idle());
        host.addClient(context -> new Idle());
        host.postEvent(1, new Numbered(1));
        host.postEvent(0, new Numbered(2));

        host.run(Duration.ofMillis(1));

        assertThat(observed).containsExactly("1 of 1 at 0", "2 of 0 at 0");
    }
}
