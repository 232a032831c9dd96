package dev.lockstep.pbft.invariants;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.Batch;
import dev.lockstep.pbft.CodedNewView;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PbftEvent.Chosen;
import dev.lockstep.pbft.PbftEvent.MessageKind;
import dev.lockstep.pbft.PromiseEvent;
import dev.lockstep.pbft.Quorums;
import dev.lockstep.pbft.ReplicaUnderTest;
import dev.lockstep.pbft.SignedNewView;
import dev.lockstep.pbft.ViewMessage.Held;
import dev.lockstep.pbft.ViewMessage.PrePrepared;
import dev.lockstep.pbft.ViewMessage.Prepared;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import dev.lockstep.protocol.Cluster;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each test feeds one check the events of replica 2, which is a backup in views 0 and 1. */
class ViewRulesTest {
    private static final int NODE = 2;
    private static final long DIGEST = Batch.NULL.digest();
    private static final List<Prepared> P = List.of(new Prepared(1, 0, DIGEST, null));
    private static final List<PrePrepared> Q = List.of(new PrePrepared(1, 0, DIGEST));
    private static final PbftEvent ACCEPTED = new PbftEvent.Accepted(0, 1, Batch.NULL);
    private static final PbftEvent PREPARED =
            new PbftEvent.Vouched(MessageKind.PREPARE, 0, 1, DIGEST, BitSet.valueOf(new long[] {0b0101}));

    private final FaultyReplicas faulty = new FaultyReplicas(Quorums.of(4));
    private final ReplicaUnderTest four = ReplicaUnderTest.primary();
    private final ViewChange empty = four.viewChange(0, 1);
    private final Held genesis = empty.checkpoints().get(0);
    private final RecentBatches batches = new RecentBatches(new Cluster(4, 1));

    @Test
    void aReplicaVotesOnlyInTheViewThatItIsIn() {
        PbftInvariant check = started(new FollowsItsView(4, faulty), ACCEPTED, new PbftEvent.ViewChangeStarted(1));
        violates(check, "of view 0 while waiting for view 1", PREPARED);
        violates(check, "of view 1 while waiting for view 1", new PbftEvent.Accepted(1, 1, Batch.NULL));
        observe(check, entered(0), new PbftEvent.Accepted(1, 1, Batch.NULL));
        violates(check, "of view 0 while in view 1", ACCEPTED);
    }

    @Test
    void aViewIsEnteredOnceAndNotAfterALaterOneWasRequested() {
        PbftInvariant check = started(new FollowsItsView(4, faulty), entered(0));
        violates(check, "entered view 1 while in view 1", entered(0));
        observe(check, new PbftEvent.ViewChangeStarted(2));
        violates(check, "entered view 1 while waiting for view 2", entered(0));
    }

    @Test
    void aChosenBatchIsNotReplacedEvenAfterARestart() {
        PbftInvariant check = started(new FollowsItsView(4, faulty), entered(0, new Chosen(1, 7)));
        observe(check, restart(1, List.of()), new PbftEvent.Accepted(1, 2, Batch.NULL));
        violates(check, "its view did not choose", new PbftEvent.Accepted(1, 1, Batch.NULL));
    }

    @Test
    void onlyABatchThatIsPreparedInThisViewIsExecutedTentatively() {
        PbftEvent executed = new PbftEvent.ExecutedTentatively(1, DIGEST);
        PbftInvariant check = started(new FollowsItsView(4, faulty), ACCEPTED);
        violates(check, "without preparing it", executed);
        observe(check, PREPARED, executed, restart(0, P), executed, entered(0));
        violates(check, "without preparing it", executed);
    }

    @Test
    void onlyTheNextBatchIsExecutedTentatively() {
        PbftInvariant check = new TotalOrder(new Cluster(4, 1), new CommittedBatches(4), batches);
        observe(check, new PbftEvent.ExecutedTentatively(1, DIGEST));
        violates(check, "executed batch 2 after 0", new PbftEvent.ExecutedTentatively(2, DIGEST));
    }

    @Test
    void aCheckpointNeedsMatchingVotesThatThisReplicaHasReceived() {
        PbftInvariant check = started(new CheckpointCertificates(4, 1, faulty), vote(0, 5), vote(0, 5), vote(1, 6));
        violates(check, "needs 2", new PromiseEvent.FetchStarted(4, 5));
        violates(check, "needs 3", new PbftEvent.CheckpointStable(4, 5));
        observe(check, vote(3, 5), new PromiseEvent.FetchStarted(4, 5), new PbftEvent.CheckpointStable(4, 5));
    }

    @Test
    void theCheckpointOfAViewNeedsNoVotes() {
        PbftInvariant check = started(new CheckpointCertificates(4, 1, faulty), newView(1, new Held(4, 5)));
        violates(check, "needs 2", new PromiseEvent.FetchStarted(4, 6));
        observe(check, new PromiseEvent.FetchStarted(4, 5), new PbftEvent.CheckpointStable(4, 5));
    }

    @Test
    void aViewChangeReportsTheStableAndTheLatestCheckpoint() {
        PbftInvariant check = started(new CheckpointCertificates(4, 1, faulty), new PbftEvent.CheckpointTaken(4, 5));
        observe(check, built(holding(genesis, new Held(4, 5))));
        violates(check, "checkpoints 0 to 0, but has 0 to 4", built(holding(genesis)));
        violates(check, "checkpoints 4 to 4, but has 0 to 4", built(holding(new Held(4, 5))));
    }

    @Test
    void aViewChangeReportsOnlyWhatItsSenderHasDone() {
        PbftInvariant check = started(new VotesAreCast(4, 1, faulty));
        violates(check, "as accepted", built(four.viewChange(NODE, 1, List.of(), Q)));
        observe(check, ACCEPTED);
        violates(check, "as prepared", built(four.viewChange(NODE, 1, P, Q)));
        observe(check, PREPARED, built(four.viewChange(NODE, 1, P, Q)));
    }

    @Test
    void aRestartRecoversAsPreparedOnlyWhatAQuorumHasAccepted() {
        PbftInvariant check = started(new VotesAreCast(4, 1, faulty), ACCEPTED);
        violates(check, "recovers a batch 1 of view 0 as prepared", restart(0, P));
        check.check(3, ACCEPTED);
        observe(check, restart(0, P));
    }

    @Test
    void onlyItsPrimaryBeginsAView() {
        violates(new NewViewIsProved(4, 1), "not from its primary", newView(3, genesis));
    }

    @Test
    void aViewStartsFromACheckpointThatItsMessagesSupport() {
        Held later = new Held(4, 5);
        ViewChange ahead = holding(genesis, later);
        PbftInvariant check = new NewViewFollows(4, 1, faulty, batches);
        observe(check, newView(1, later, ahead, ahead, empty), entered(4), newView(1, later, ahead, empty, empty));
        violates(check, "starts from checkpoint 4", entered(4));
        observe(check, newView(1, genesis, holding(later), empty, empty));
        violates(check, "starts from checkpoint 0", entered(0));

        List<ViewChange> signed = List.of(holding(later), empty, empty);
        SignedNewView newView = new SignedNewView(1, signed, List.of(), 1, empty.authenticator());
        observe(check, new PbftEvent.NewViewAccepted(newView, signed), entered(4));
        violates(check, "starts from checkpoint 0", entered(0));
    }

    @Test
    void aViewOmitsOnlyWhatAQuorumHasNotPrepared() {
        ViewChange prepared = four.viewChange(3, 1, P, Q);
        PbftInvariant check = new NewViewFollows(4, 1, faulty, batches);
        observe(check, newView(1, genesis, prepared, empty, empty, empty), entered(0));
        observe(check, newView(1, genesis, prepared, empty, empty));
        violates(check, "omits prepared batch 1", entered(0));
        violates(check, "skips sequence number 1", entered(0, new Chosen(2, DIGEST)));
    }

    private PbftEvent newView(int author, Held start, ViewChange... messages) {
        CodedNewView newView = new CodedNewView(1, List.of(), start, List.of(), author, empty.authenticator());
        return new PbftEvent.NewViewAccepted(four.shown(newView), List.of(messages));
    }

    private ViewChange holding(Held... checkpoints) {
        return new ViewChange(1, List.of(checkpoints), List.of(), List.of(), List.of(), NODE, empty.authenticator());
    }

    private static PbftEvent entered(long start, Chosen... chosen) {
        return new PbftEvent.ViewEntered(1, start, List.of(chosen));
    }

    private static PromiseEvent built(ViewChange message) {
        return new PromiseEvent.ViewChangeBuilt(message, 8, false);
    }

    private static PromiseEvent vote(int sender, long digest) {
        return new PromiseEvent.CheckpointReceived(sender, 4, digest);
    }

    private static PromiseEvent restart(long view, List<Prepared> prepared) {
        return new PromiseEvent.LogRecovered(view, 0, 0, 8, 0, prepared, List.of());
    }

    private static PbftInvariant started(PbftInvariant check, ProtocolEvent... events) {
        observe(check, restart(0, List.of()));
        observe(check, events);
        return check;
    }

    private static void observe(PbftInvariant check, ProtocolEvent... events) {
        for (ProtocolEvent event : events) {
            if (event instanceof PromiseEvent promise) {
                check.checkPromise(NODE, promise);
            } else {
                check.observe(0, NODE, event);
            }
        }
    }

    private static void violates(PbftInvariant check, String text, ProtocolEvent event) {
        assertThatThrownBy(() -> observe(check, event))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining(text);
    }
}
