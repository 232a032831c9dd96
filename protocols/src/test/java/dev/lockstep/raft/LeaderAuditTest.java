package dev.lockstep.raft;

import static dev.lockstep.raft.ServerUnderTest.CLIENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.raft.Claim.FollowerStores;
import dev.lockstep.raft.ClientMessage.ActionRequest;
import dev.lockstep.raft.ClientMessage.ReadRequest;
import dev.lockstep.raft.Role.Leader;
import dev.lockstep.raft.ServerMessage.AppendEntries;
import dev.lockstep.raft.ServerMessage.Appended;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Each test corrupts what a leader believes, or reads its claims. The leader has committed its no-op, entry 2. */
class LeaderAuditTest {

    private static final ReadRequest READ = new ReadRequest(1, 1, new KeyValueOperation.Get("key"));

    @Test
    void aReadThatNoQuorumConfirmedIsFound() {
        ServerUnderTest leader = leader(ServerUnderTest.PAPER);
        leader.receive(CLIENT, READ);
        confirmWithoutResponses(leader);

        assertThatThrownBy(() -> leader.acknowledges(3, 2)).hasMessageContaining("a round that follows the read");
    }

    @Test
    void aLeaseThatNoQuorumRenewedIsFound() {
        ServerUnderTest leader = leader(RaftOptions.DEFAULTS.withReads(new ReadOptions(ReadMode.LEASE, 0.25)));
        for (int i = 0; i < 7; i++) {
            leader.expire(RaftTimer.HEARTBEAT);
        }
        confirmWithoutResponses(leader);
        leader.context.advance(Duration.ofMillis(1));

        assertThatThrownBy(() -> leader.receive(CLIENT, READ)).hasMessageContaining("a local read needs a lease");
    }

    @Test
    void anUnsyncedEntryForAWitnessIsFound() {
        ServerUnderTest leader = leader(ServerUnderTest.PAPER);
        leader.request(ServerUnderTest.put(9));
        AppendEntries message = new AppendEntries(2, 0, 2, 2, leader.log().slice(3, 3), 2, 9);

        assertThatThrownBy(() -> role(leader).audit.onSentToWitness(leader.state(), role(leader), message))
                .hasMessageContaining("only durable entries");
    }

    @Test
    void onlyTheFirstAcknowledgmentAndATransferAreClaimed() {
        ServerUnderTest leader = leader(RaftOptions.DEFAULTS);
        leader.request(ServerUnderTest.put(9));
        leader.acknowledges(1, 3);
        assertThat(leader.context.emitted(Claim.class))
                .containsExactly(new FollowerStores(2, 1, 2), new FollowerStores(2, 2, 2));
        leader.context.clearEffects();

        leader.receive(CLIENT, new ActionRequest(1, new RaftAction.TransferLeadership(1)));

        assertThat(leader.context.emitted(Claim.class)).containsExactly(new FollowerStores(2, 1, 3));
    }

    @Test
    void aNewVoterIsClaimedToHaveTheLogFromBeforeItsCatchUp() {
        ServerUnderTest leader = leader(ServerUnderTest.PAPER.withMembership(
                new MembershipOptions(3, MembershipOptions.Changes.SINGLE_SERVER, true, 10)));
        leader.receive(CLIENT, new ActionRequest(1, new RaftAction.AddServer(3)));
        leader.receive(3, new Appended(2, role(leader).round, 1));
        leader.context.clearEffects();

        leader.receive(3, new Appended(2, role(leader).round, 2));

        assertThat(leader.context.emitted(Claim.class)).containsExactly(new FollowerStores(2, 3, 2));
    }

    private static ServerUnderTest leader(RaftOptions options) {
        ServerUnderTest leader = ServerUnderTest.leaderWithLog(options, 2, 1);
        leader.acknowledges(1, 2);
        leader.acknowledges(2, 2);
        return leader;
    }

    private static void confirmWithoutResponses(ServerUnderTest leader) {
        role(leader).confirmations.onResponse(1, Long.MAX_VALUE);
        role(leader).confirmations.onResponse(2, Long.MAX_VALUE);
    }

    private static Leader role(ServerUnderTest leader) {
        return (Leader) leader.state().role();
    }
}
