package dev.lockstep.raft;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.node.NodeContext;
import dev.lockstep.raft.Role.Leader;
import dev.lockstep.raft.Role.PreCandidate;
import dev.lockstep.raft.ServerMessage.AppendEntries;
import dev.lockstep.raft.ServerMessage.Appended;
import dev.lockstep.raft.ServerMessage.InstallSnapshot;
import dev.lockstep.raft.ServerMessage.PreVote;
import dev.lockstep.raft.ServerMessage.Rejected;
import dev.lockstep.raft.ServerMessage.RequestPreVote;
import dev.lockstep.raft.ServerMessage.RequestVote;
import dev.lockstep.raft.ServerMessage.Vote;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Each test plays a defective step of a server in term 2, whose log has two entries of term 1. */
class StepAuditTest {

    private ServerUnderTest tested = ServerUnderTest.followerWithLog(2, 1, 1);

    @Test
    void aNewTermMustBeSynced() {
        assertFails("term or vote is synced", new Vote(3, false), context -> server().enterTerm(context, 3));
    }

    @Test
    void aSyncBeforeTheWriteDoesNotCount() {
        assertFails("term or vote is synced", new Vote(3, false), context -> {
            server().enterTerm(context, 3);
            context.storage().force();
            server().persistTermAndVote(tested.context);
        });
    }

    @Test
    void aRestartMustSyncWhatItRecovers() {
        NodeContext context = StepAudit.ofStart(tested.context, server(), false);

        assertThatThrownBy(() -> StepAudit.finish(context)).hasMessageContaining("term or vote is synced");
    }

    @Test
    void aLogIsDiscardedOnlyAfterItsSnapshotIsWritten() {
        InstallSnapshot chunk = new InstallSnapshot(2, 4, 8, 1, 0, 0, null, 2);

        assertFails("written before", chunk, context -> context.storage().discardBefore(8));
    }

    @Test
    void aReplacedEntryMustNotCountAsDurable() {
        server().checkUnsyncedFrom(3);

        assertThatThrownBy(() -> server().checkUnsyncedFrom(2)).hasMessageContaining("a sync of its own");
    }

    @Test
    void aSnapshotMustArriveInFull() {
        Snapshot snapshot = new Snapshot(
                8, 1, server().configuration(), Witnesses.emptyMachine().snapshot());

        assertThatThrownBy(() -> tested.receive(4, new InstallSnapshot(2, 4, 8, 1, 0, 1, snapshot, 2)))
                .hasMessageContaining("each byte of a snapshot");
    }

    @Test
    void votesAreNeitherWithheldNorGrantedWithoutReason() {
        assertFails(
                "depends only on", new RequestVote(2, 1, 2, 1, false), context -> context.send(1, new Vote(2, false)));
        assertFails("is recorded", new RequestVote(2, 1, 2, 1, false), context -> context.send(1, new Vote(2, true)));
        assertFails(
                "depends only on", new RequestPreVote(2, 1, 1, 1), context -> context.send(1, new PreVote(2, 3, true)));
    }

    @Test
    void aRejectedCandidateDoesNotPostponeTheElection() {
        assertFails("postpones an election", new RequestVote(2, 1, 1, 1, false), server()::resetElectionTimer);
    }

    @Test
    void aCandidateAsksAllVotersTruthfully() {
        RaftTimer timer = RaftTimer.ELECTION;
        assertFails("end of its log", timer, context -> context.send(1, new RequestVote(2, 0, 1, 1, false)));
        assertFails("only a transfer", timer, context -> context.send(1, new RequestVote(2, 0, 2, 1, true)));
        assertFails("every other voter", timer, context -> {
            server().become(context, new PreCandidate(), RoleChange.ELECTION_TIMEOUT);
            server().resetElectionTimer(context);
            context.send(1, new RequestPreVote(2, 0, 2, 1));
        });
    }

    @Test
    void anExpiredTimerMustBeSetAgain() {
        assertFails("sets the timer", RaftTimer.ELECTION, context -> {});

        tested = ServerUnderTest.leaderWithLog(RaftOptions.DEFAULTS, 2, 1, 1);
        assertFails("next quorum check", RaftTimer.QUORUM, context -> {});
    }

    @Test
    void aMessageOfAnEarlierTermHasNoEffect() {
        AppendEntries stale = new AppendEntries(1, 1, 0, 0, LogSlice.EMPTY, 0, 7);
        assertFails("not acknowledged", stale, context -> context.send(1, new Rejected(2, 7, 0, 0)));

        tested = ServerUnderTest.leaderWithLog(2, 1, 1);
        Leader leader = (Leader) server().role();
        assertFails("changes nothing", new Appended(1, 7, 2), context -> leader.matchIndexes.raise(1, 2));
    }

    private Server server() {
        return tested.state();
    }

    private void assertFails(String rule, ServerMessage message, Consumer<NodeContext> step) {
        assertStepFails(rule, StepAudit.ofMessage(tested.context, server(), 1, message, message.term()), step);
    }

    private void assertFails(String rule, RaftTimer timer, Consumer<NodeContext> step) {
        assertStepFails(rule, StepAudit.ofTimeout(tested.context, server(), timer), step);
    }

    private static void assertStepFails(String rule, NodeContext context, Consumer<NodeContext> step) {
        assertThatThrownBy(() -> {
                    step.accept(context);
                    StepAudit.finish(context);
                })
                .hasMessageContaining(rule);
    }
}
