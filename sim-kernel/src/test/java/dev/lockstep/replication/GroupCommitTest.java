package dev.lockstep.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.testing.RecordingContext;
import org.junit.jupiter.api.Test;

class GroupCommitTest {

    private record Ack(int write) implements RecordMessage {}

    private final RecordingContext context = new RecordingContext(0);
    private final GroupCommit groupCommit = new GroupCommit();

    @Test
    void writesDuringASyncWaitForTheNextOneAndShareIt() {
        for (int write = 1; write <= 3; write++) {
            context.storage().append(write, 4);
            groupCommit.sendAfterSync(context, 1, new Ack(write));
        }
        assertThat(context.sent()).isEmpty();
        assertThat(context.storage().pendingSyncs()).isOne();

        completeSync();
        assertThat(context.sentTo(1)).containsExactly(new Ack(1));

        completeSync();
        assertThat(context.sentTo(1)).containsExactly(new Ack(1), new Ack(2), new Ack(3));
        assertThat(context.storage().durableWrites()).isEqualTo(3);
        assertThat(context.storage().pendingSyncs()).isZero();

        groupCommit.sendAfterSync(context, 0, new Ack(4));
        completeSync();
        assertThat(context.sentTo(0)).containsExactly(new Ack(4));
    }

    @Test
    void theNodesOwnSyncReleasesNothing() {
        context.storage().sync(new Ack(0));
        groupCommit.sendAfterSync(context, 1, new Ack(1));
        assertThat(groupCommit.receive(context, context.storage().completeSync()))
                .isFalse();
        assertThat(context.sent()).isEmpty();
    }

    @Test
    void aSecondInstanceIsRejected() {
        new GroupCommit().sendAfterSync(context, 1, new Ack(1));
        assertThatIllegalStateException().isThrownBy(this::completeSync).withMessageContaining("single instance");
    }

    private void completeSync() {
        assertThat(groupCommit.receive(context, context.storage().completeSync()))
                .isTrue();
    }
}
