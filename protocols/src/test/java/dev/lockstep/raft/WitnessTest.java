package dev.lockstep.raft;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.raft.ServerMessage.AppendEntries;
import dev.lockstep.raft.invariants.RaftInvariants;
import dev.lockstep.statemachine.Command;
import java.util.List;
import org.junit.jupiter.api.Test;

class WitnessTest {

    private static final RaftOptions OPTIONS = ServerUnderTest.PAPER.withWitnesses(List.of(3, 4));

    @Test
    void aWitnessIsSentMetadataOnceTheEntryIsOnTheLeadersDisk() {
        ServerUnderTest leader = ServerUnderTest.leaderWithLog(OPTIONS, 2);
        leader.syncAll();

        leader.request(ServerUnderTest.put(1));
        LogEntry entry = leader.log().entryAt(2);
        assertThat(lastIndexSent(leader, 1)).isEqualTo(2);
        assertThat(lastIndexSent(leader, 4)).isLessThan(2);

        leader.syncAll();
        LogEntry sent = ((AppendEntries) leader.lastTo(4)).entries().get(0);
        assertThat(sent.command()).isEqualTo(Command.NoOp.INSTANCE);
        assertThat(sent.hash()).isEqualTo(entry.hash());
        assertThat(sent.sizeBytes()).isEqualTo(20);

        leader.acknowledges(3, 2);
        leader.acknowledges(4, 2);
        assertThat(leader.commitIndex()).isEqualTo(2);
    }

    @Test
    void aLeaderThatRemovesItselfSendsAWitnessOnlyWhatARemainingVoterHas() {
        ServerUnderTest leader = ServerUnderTest.leaderWithLog(OPTIONS, 2);
        leader.syncAll();
        leader.acknowledges(1, 1);
        leader.acknowledges(2, 1);

        leader.receive(ServerUnderTest.CLIENT, new ClientMessage.ActionRequest(1, new RaftAction.RemoveServer(0)));
        leader.syncAll();
        assertThat(lastIndexSent(leader, 4)).isLessThan(2);

        leader.acknowledges(1, 2);
        assertThat(lastIndexSent(leader, 4)).isEqualTo(2);
    }

    @Test
    void aWitnessServesNoReadEvenIfStaleReadsAreAllowed() {
        ServerUnderTest witness = ServerUnderTest.fresh(
                4, ServerUnderTest.FIVE, OPTIONS.withReads(new ReadOptions(ReadMode.LOCAL_STALE)));

        witness.receive(ServerUnderTest.CLIENT, new ClientMessage.ReadRequest(1, 1, new KeyValueOperation.Get("key")));

        assertThat(witness.lastTo(ServerUnderTest.CLIENT)).isInstanceOf(ClientMessage.ReadRefused.class);
    }

    @Test
    void noMembershipChangeMakesWitnessesAMajority() {
        RaftCluster cluster = new RaftCluster(
                        1, new Cluster(3, 1), RaftCluster.OPTIONS.withWitnesses(List.of(2)), ofSeconds(4))
                .withAction(ofSeconds(1), 1, new RaftAction.RemoveServer(0))
                .withAction(ofSeconds(2), 2, new RaftAction.RemoveServer(1))
                .run();

        assertThat(cluster.counts().actionsDone).containsExactly(1);
        assertThat(cluster.counts().actionsRefused.get(2)).contains("must not be a majority of the voters {2}");
    }

    @Test
    void aWitnessThatStoresACommandOrCampaignsViolatesSafety() {
        LogSlice command = LogSlice.of(new LogEntry(1, ServerUnderTest.put(1)));
        for (RaftEvent event : List.of(
                new RaftEvent.EntriesAppended(1, command),
                new RaftEvent.RoleChanged(0, RoleName.FOLLOWER, RoleName.PRE_CANDIDATE, RoleChange.ELECTION_TIMEOUT))) {
            Invariant safety = RaftInvariants.forCluster(ServerUnderTest.FIVE, OPTIONS);

            assertThatThrownBy(() -> safety.observe(0, 4, event))
                    .isInstanceOf(InvariantViolation.class)
                    .hasMessageContaining("witness 4");
        }
    }

    private static long lastIndexSent(ServerUnderTest leader, int follower) {
        return leader.context.sentTo(follower).isEmpty() ? 0 : ((AppendEntries) leader.lastTo(follower)).lastIndex();
    }
}
