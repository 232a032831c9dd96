package dev.lockstep.raft.invariants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Invariant;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.raft.Configuration;
import dev.lockstep.raft.RaftAction;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.ReadMode;
import dev.lockstep.raft.ReadOptions;
import dev.lockstep.raft.RoleChange;
import dev.lockstep.raft.RoleName;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RaftStabilityTest {

    private static final long MINUTE = Duration.ofMinutes(1).toNanos();
    private static final int CLIENT = 3;
    private static final Configuration ALL = Configuration.ofFirst(3);
    private static final Synchrony SYNCHRONY = new Synchrony(Duration.ZERO, Duration.ofMillis(1));
    private static final RaftOptions OPTIONS = RaftOptions.DEFAULTS.withReads(new ReadOptions(ReadMode.LOG));
    private static final RaftEvent CAMPAIGN =
            new RaftEvent.RoleChanged(2, RoleName.FOLLOWER, RoleName.CANDIDATE, RoleChange.ELECTION_TIMEOUT);

    private final Invariant check = RaftStability.of(OPTIONS, new Cluster(3, 1), ALL, SYNCHRONY);
    private final Invariant actions = new ActionsEnd(OPTIONS, 3, ALL, SYNCHRONY, Duration.ofSeconds(10));

    @Test
    void anElectionInAnEstablishedTermFails() {
        electAndCommitOn(3);

        assertThatThrownBy(() -> check.observe(1, 2, CAMPAIGN)).hasMessageContaining("all members followed server 0");
    }

    @Test
    void aServerThatHasNotFollowedTheLeaderYetMayCampaign() {
        electAndCommitOn(2);

        assertThatNoException().isThrownBy(() -> check.observe(1, 2, CAMPAIGN));
    }

    @Test
    void aTransferToAServerThatIsUpToDateMustSucceed() {
        electAndCommitOn(3);
        check.observe(1, 0, new RaftEvent.TransferStarted(1, 2));

        assertThatThrownBy(() -> check.observe(MINUTE, 0, new RaftEvent.TransferGivenUp(1, 2)))
                .hasMessageContaining("gave up the transfer");
    }

    @Test
    void aClientThatKnowsTheLeaderMustBeServedWithoutARetry() {
        electAndCommitOn(3);
        invokeAfterSuccesses(2);

        assertThatThrownBy(() -> check.finish(MINUTE)).hasMessageContaining("did not succeed within");
    }

    @Test
    void aClientMayFirstHaveToFindTheLeader() {
        electAndCommitOn(3);
        invokeAfterSuccesses(0);

        assertThatNoException().isThrownBy(() -> check.finish(MINUTE));
    }

    @Test
    void anActionIsAwaitedUntilItsDeadlineAndThenFails() {
        actions.observe(0, CLIENT, new AdministrationEvent.Requested(1, new RaftAction.TransferLeadership(1)));
        actions.finish(1);

        assertThat(actions.undecided()).isEmpty();
        assertThat(actions.examined().isAwaiting()).isTrue();
        assertThatThrownBy(() -> actions.finish(MINUTE)).hasMessageContaining("neither completed nor rejected");
    }

    @Test
    void onlyTheServerThatAnActionAddsExtendsItsDeadline() {
        Invariant adding = new ActionsEnd(OPTIONS, 5, ALL, SYNCHRONY, Duration.ofMinutes(1));
        adding.observe(
                0, 0, new RaftEvent.RoleChanged(1, RoleName.CANDIDATE, RoleName.LEADER, RoleChange.MAJORITY_OF_VOTES));
        adding.observe(0, 5, new AdministrationEvent.Requested(1, new RaftAction.AddServer(3)));
        adding.observe(MINUTE, 3, new RaftEvent.LogStored(1));
        adding.observe(2 * MINUTE, 4, new RaftEvent.LogStored(1));

        assertThatThrownBy(() -> adding.finish(2 * MINUTE + 1)).hasMessageContaining("since 60.0 s");
    }

    @Test
    void anActionIsLostWithItsClient() {
        actions.observe(0, CLIENT, new AdministrationEvent.Requested(1, new RaftAction.TransferLeadership(1)));
        actions.observe(1, CLIENT, new NodeLifecycle.Crashed(DiskFate.WIPE));
        actions.finish(MINUTE);

        assertThat(actions.examined().isAwaiting()).isFalse();
    }

    private void electAndCommitOn(int servers) {
        check.observe(
                0, 0, new RaftEvent.RoleChanged(1, RoleName.CANDIDATE, RoleName.LEADER, RoleChange.MAJORITY_OF_VOTES));
        for (int server = 0; server < servers; server++) {
            check.observe(0, server, new RaftEvent.CommitAdvanced(1, 1, 1, server == 0));
        }
    }

    private void invokeAfterSuccesses(int successes) {
        for (int id = 0; id <= successes; id++) {
            check.observe(1, CLIENT, new ClientEvent.Invoked(id, new KeyValueOperation.Get("k")));
            if (id < successes) {
                check.observe(1, CLIENT, new ClientEvent.Succeeded(id, Outcome.DONE));
            }
        }
    }
}
