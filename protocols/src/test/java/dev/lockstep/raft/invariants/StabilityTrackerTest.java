package dev.lockstep.raft.invariants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.raft.Configuration;
import dev.lockstep.raft.LogEntry;
import dev.lockstep.raft.LogSlice;
import dev.lockstep.raft.RaftAction;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RaftEvent.CommitAdvanced;
import dev.lockstep.raft.RaftEvent.RoleChanged;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.RoleChange;
import dev.lockstep.raft.RoleName;
import dev.lockstep.statemachine.Command;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What is owed when nothing disturbs a cluster of three any more, which is so from ten seconds on. */
class StabilityTrackerTest {

    private static final Configuration THREE = Configuration.ofFirst(3);
    private static final Duration HOP = Duration.ofMillis(10);
    private static final Synchrony SYNCHRONY = new Synchrony(Duration.ofSeconds(10), HOP);
    private static final long SECOND = 1_000_000_000;
    private static final long DUE =
            10 * SECOND + StabilityTracker.bound(RaftOptions.DEFAULTS, HOP).toNanos() + 1;

    private final Invariant leadership = new SteadyLeadership(RaftOptions.DEFAULTS, 3, THREE, SYNCHRONY);
    private final Invariant catchUp = new MembersCatchUp(RaftOptions.DEFAULTS, 3, THREE, SYNCHRONY, 0);

    @Test
    void aClusterWithoutALeaderIsNoticedAtTheEndIfNothingHappens() {
        assertThatThrownBy(() -> leadership.finish(DUE)).hasMessageContaining("there is no leader");
    }

    @Test
    void electionsComeToAnEnd() {
        leadership.observe(11 * SECOND, 0, becomes(1, RoleName.LEADER));
        leadership.observe(DUE, 0, new CommitAdvanced(1, 1, 1, true));
        assertThatThrownBy(() -> leadership.observe(DUE + 1, 1, becomes(2, RoleName.CANDIDATE)))
                .hasMessageContaining("server 1 became CANDIDATE in term 2 though server 0 leads");
    }

    @Test
    void aTransferIsADisturbance() {
        leadership.observe(11 * SECOND, 0, becomes(1, RoleName.LEADER));
        leadership.observe(DUE, 0, new RaftEvent.TransferStarted(1, 1));
        leadership.observe(DUE + 1, 1, becomes(2, RoleName.CANDIDATE));
        leadership.finish(DUE + 2);
        assertThat(leadership.undecided()).extracting(Undecided::check).containsExactly("steady-leadership");
    }

    @Test
    void anActionIsADisturbanceUntilItIsDone() {
        leadership.observe(11 * SECOND, 0, becomes(1, RoleName.LEADER));
        leadership.observe(12 * SECOND, 3, new AdministrationEvent.Requested(0, new RaftAction.AddServer(2)));
        leadership.observe(DUE + 12 * SECOND, 1, becomes(2, RoleName.CANDIDATE));
        leadership.observe(DUE + 13 * SECOND, 3, new AdministrationEvent.Done(0));
        assertThatThrownBy(() -> leadership.observe(2 * DUE + 13 * SECOND, 1, becomes(3, RoleName.CANDIDATE)))
                .hasMessageContaining("server 1 became CANDIDATE in term 3");
    }

    @Test
    void aMemberThatLearnsNothingIsNoticedThoughClientsAreServed() {
        catchUp.observe(SECOND, 0, becomes(1, RoleName.LEADER));
        for (int second = 2; second < 60; second++) {
            catchUp.observe(second * SECOND, 0, new CommitAdvanced(1, second, 1, true));
            catchUp.observe(second * SECOND, 1, new CommitAdvanced(1, second, 1, false));
            if (second < 10) {
                catchUp.observe(second * SECOND, 2, new CommitAdvanced(1, second, 1, false));
            }
            if (second * SECOND > DUE) {
                break;
            }
        }
        assertThatThrownBy(() -> catchUp.finish(2 * DUE)).hasMessageContaining("server 2 has stayed at 9");
    }

    @Test
    void aNewLeaderHasTimeToSpreadALongLogAsLongAsThatGetsOn() {
        catchUp.observe(SECOND, 0, new CommitAdvanced(1, 5, 1, true));
        catchUp.observe(10 * SECOND, 1, becomes(2, RoleName.LEADER));
        catchUp.observe(
                2 * DUE, 2, new RaftEvent.EntriesAppended(900, LogSlice.of(new LogEntry(1, Command.NoOp.INSTANCE))));
        catchUp.finish(2 * DUE + 1);

        assertThatThrownBy(() -> catchUp.finish(3 * DUE)).hasMessageContaining("server 1 has stayed at 0");
    }

    private static RoleChanged becomes(long term, RoleName role) {
        return new RoleChanged(term, RoleName.FOLLOWER, role, RoleChange.ELECTION_TIMEOUT);
    }
}
