package dev.lockstep.server.child;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import dev.lockstep.server.FinalReadEvent;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FramesTest {
    private static final Value VALUE = new Value("1:a", 9);

    @Test
    void everyOperationSurvivesThePipe() {
        assertThat(List.<KeyValueOperation>of(
                        new KeyValueOperation.Get("k"),
                        new KeyValueOperation.Delete("k"),
                        new KeyValueOperation.Put("k", VALUE),
                        new KeyValueOperation.Append("k", VALUE),
                        new KeyValueOperation.CompareAndSet("k", null, VALUE),
                        new KeyValueOperation.CompareAndSet("k", Value.of(""), VALUE)))
                .allSatisfy(operation ->
                        assertThat(Frames.invoke(Frames.of(7, operation))).isEqualTo(new Invoke(7, operation)));
    }

    @Test
    void everyOutcomeSurvivesThePipe() {
        assertThat(List.<ProtocolEvent>of(
                        new ClientEvent.Succeeded(1, new Outcome(false, VALUE)),
                        new ClientEvent.Failed(2, "a"),
                        new ClientEvent.Abandoned(3, "b"),
                        new FinalReadEvent.FinalRead(1, "k", null),
                        new FinalReadEvent.FinalReadFailed(2, "k", "c", 3)))
                .allSatisfy(event -> assertThat(Frames.event(Frames.of(event))).isEqualTo(event));
    }
}
