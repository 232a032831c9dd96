package dev.lockstep.pbft;

import static dev.lockstep.pbft.ReplicaUnderTest.OPTIONS;
import static dev.lockstep.pbft.ReplicaUnderTest.batch;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.pbft.ClientMessage.Reply;
import dev.lockstep.pbft.OrderingMessage.Commit;
import dev.lockstep.pbft.OrderingMessage.PrePrepare;
import dev.lockstep.pbft.PbftOptions.Persistence;
import dev.lockstep.pbft.TransferMessage.CommittedBatch;
import dev.lockstep.pbft.TransferMessage.Status;
import org.junit.jupiter.api.Test;

/** A replica that waits for a view alone, where clients wait for a quorum of replies. */
class DecisionForwardingTest {

    private static final PbftOptions READS_AT_ONCE = OPTIONS.withOptimizations(new Optimizations(true, false, false));

    private final ReplicaUnderTest alone = new ReplicaUnderTest(2, 4, READS_AT_ONCE).givingUp();
    private final Batch first = batch(alone.put(1, "a"));
    private final Batch second = batch(alone.put(2, "b"));

    @Test
    void aBatchThatFPlusOnePeersReportIsExecuted() {
        alone.receive(0, told(0, 1, first));
        assertThat(alone.sentTo(alone.client(), Reply.class)).isEmpty();

        alone.receive(1, told(1, 1, first));
        assertThat(alone.sentTo(alone.client(), Reply.class)).hasSize(1);
        assertThat(alone.sentTo(1, Commit.class)).isEmpty();
        assertThat(alone.replica().isActive()).isFalse();
    }

    @Test
    void duplicateOrConflictingReportsDoNotCommitABatch() {
        alone.receive(0, told(0, 1, first)).receive(0, told(0, 1, first)).receive(1, told(1, 1, second));

        assertThat(alone.emitted(PbftEvent.Executed.class)).isEmpty();
    }

    @Test
    void batchesThatComeInTheWrongOrderAreExecutedInTheRightOne() {
        alone.receive(0, told(0, 2, second)).receive(1, told(1, 2, second));
        assertThat(alone.replica().executed).isZero();

        alone.receive(0, told(0, 1, first)).receive(1, told(1, 1, first));
        assertThat(alone.replica().executed).isEqualTo(2);
    }

    @Test
    void aPrimaryProposesAfterTheBatchesThatWereForwardedToIt() {
        ReplicaUnderTest primary = new ReplicaUnderTest(0, 4, READS_AT_ONCE);
        primary.receive(1, told(1, 1, first)).receive(3, told(3, 1, first));

        primary.receive(primary.client(), primary.put(2, "b"));

        assertThat(primary.sentTo(1, PrePrepare.class))
                .map(PrePrepare::sequence)
                .containsExactly(2L);
    }

    @Test
    void aPeerInAViewChangeIsSentPastAndFutureDecisions() {
        ReplicaUnderTest backup = new ReplicaUnderTest(1, 4, READS_AT_ONCE);
        backup.order(1, first);
        backup.receive(2, status(backup, false));
        assertThat(backup.sentTo(2, CommittedBatch.class)).hasSize(1);

        backup.order(2, second);
        assertThat(backup.sentTo(2, CommittedBatch.class)).hasSize(2);
        assertThat(backup.sentTo(3, CommittedBatch.class)).isEmpty();

        backup.receive(2, status(backup, true));
        backup.order(3, batch(backup.put(3, "c")));
        assertThat(backup.sentTo(2, CommittedBatch.class)).hasSize(2);
    }

    @Test
    void anExecutedBatchIsForwardedEvenIfANewViewOrdersItAgain() {
        ReplicaUnderTest backup = new ReplicaUnderTest(1, 4, READS_AT_ONCE);
        backup.order(1, first);
        backup.replica().log.beginView();
        backup.receive(2, status(backup, false));

        assertThat(backup.sentTo(2, CommittedBatch.class)).hasSize(1);
    }

    @Test
    void nothingIsForwardedIfClientsNeedOnlyFPlusOneReplies() {
        ReplicaUnderTest backup = ReplicaUnderTest.backup();
        backup.order(1, first);
        backup.receive(2, status(backup, false));

        assertThat(backup.sentTo(2, CommittedBatch.class)).isEmpty();
    }

    @Test
    void afterARestartItAnswersNoReadFromAStateWithoutWhatItToldClients() {
        ReplicaUnderTest onDisk =
                new ReplicaUnderTest(2, 4, READS_AT_ONCE.withPersistence(Persistence.BLOCKING)).givingUp();
        onDisk.receive(0, told(0, 1, first)).receive(1, told(1, 1, first));
        onDisk.restart();

        onDisk.receive(onDisk.client(), onDisk.read(1));
        assertThat(onDisk.sentTo(onDisk.client(), Reply.class)).isEmpty();
        onDisk.receive(0, told(0, 1, first)).receive(1, told(1, 1, first));
        assertThat(onDisk.sentTo(onDisk.client(), Reply.class)).hasSize(2);
    }

    private CommittedBatch told(int from, long sequence, Batch batch) {
        return new CommittedBatch(sequence, batch, from, alone.key(from).codes(1));
    }

    private static Status status(ReplicaUnderTest receiver, boolean active) {
        return new Status(1, active, 0, 0, 2, receiver.key(2).codes(3));
    }
}
