package dev.lockstep.realtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An event record that is streamed to an observer instead of being retained. */
@Timeout(120)
class StreamedRecordTest {

    private static final int EVENTS = 10_000;

    private RealTimeHost host;

    private record Numbered(int number) implements ProtocolEvent {}

    @Test
    void theObserverReceivesEventsDuringTheRunAndAllOfThemInOrderByItsEnd() {
        List<Integer> received = new ArrayList<>();
        List<Thread> threads = new ArrayList<>();
        run((time, node, event) -> {
            received.add(((Numbered) event).number());
            threads.add(Thread.currentThread());
            host.stop();
        });

        assertThat(received).isEqualTo(IntStream.range(0, EVENTS).boxed().toList());
        assertThat(threads.get(0).isAlive()).isFalse();
        assertThat(host.recordedEvents()).isEqualTo(EVENTS);
    }

    @Test
    void anObserverThatFailsIsNotMistakenForOneThatSawEverything() {
        assertThatThrownBy(() -> run((time, node, event) -> {
                    host.stop();
                    throw new ArithmeticException("broken");
                }))
                .isInstanceOf(IllegalStateException.class)
                .hasRootCauseMessage("broken");
    }

    /** Runs until the observer stops the host. */
    private void run(Observer observer) {
        host = RealTimeHost.builder().streamRecordTo(observer).build();
        host.schedule(0, at -> IntStream.range(0, EVENTS).forEach(i -> at.publish(-1, new Numbered(i))));
        host.run(Duration.ofMinutes(5));
    }
}
