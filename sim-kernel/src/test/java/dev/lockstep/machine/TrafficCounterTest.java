package dev.lockstep.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.node.Message;
import org.junit.jupiter.api.Test;

class TrafficCounterTest {

    private record Ping(int sizeBytes) implements Message {}

    private record Envelope(int sizeBytes, String kindName) implements Message {}

    @Test
    void aWrappedMessageIsCountedWithOthersOfItsKind() {
        TrafficCounter counter = new TrafficCounter();
        counter.sent(new Ping(10), 10);
        counter.sent(new Envelope(20, "Ping"), 20);

        assertThat(counter.snapshot().kinds()).containsExactly(new Traffic.Kind("Ping", 2, 30));
    }
}
