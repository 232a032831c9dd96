package dev.lockstep.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import dev.lockstep.replication.ClientMessage.Answer;
import dev.lockstep.replication.ClientMessage.Request;
import dev.lockstep.testing.RecordingContext;
import org.junit.jupiter.api.Test;

class LogApplierTest {

    private static final int CLIENT = 3;
    private static final Command APPEND =
            new Command(CLIENT, new Request(7, 1, 7, new KeyValueOperation.Append("x", Value.of("a"))));

    private final RecordingContext context = new RecordingContext(0);
    private final LogApplier applier = new LogApplier();

    @Test
    void aRetryAfterASnapshotGetsAReplyButHasNoSecondEffect() {
        applier.apply(context, 0, APPEND, false);
        applier.apply(context, 1, Command.NO_OP, true);
        assertThat(context.sent()).isEmpty();

        LogApplier restored = new LogApplier();
        restored.restore(context, applier.snapshot(context));
        assertThat(context.emitted(ReplicaEvent.SnapshotInstalled.class))
                .extracting(ReplicaEvent.SnapshotInstalled::index)
                .containsExactly(1L);
        restored.apply(context, 2, APPEND, true);
        restored.read(context, CLIENT, new Request(8, 1, 8, new KeyValueOperation.Get("x")));

        assertThat(context.sentTo(CLIENT))
                .containsExactly(new Answer(7, Outcome.DONE), new Answer(8, new Outcome(true, Value.of("a"))));
    }

    @Test
    void aNoOpConflictsWithACommandAtTheSameIndex() {
        applier.apply(context, 0, APPEND, false);
        new LogApplier().apply(context, 0, Command.NO_OP, false);

        SameEntriesEverywhere invariant = new SameEntriesEverywhere();
        invariant.observe(0, 0, context.emitted().get(0));
        assertThatThrownBy(() -> invariant.observe(0, 1, context.emitted().get(1)))
                .isInstanceOf(InvariantViolation.class);
    }
}
