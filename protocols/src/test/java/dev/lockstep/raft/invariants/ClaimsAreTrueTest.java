package dev.lockstep.raft.invariants;

import static dev.lockstep.raft.ServerUnderTest.entriesOfTerms;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.raft.Claim.FollowerStores;
import dev.lockstep.raft.Claim.SnapshotConfiguration;
import dev.lockstep.raft.Configuration;
import dev.lockstep.raft.LogEndRecovered;
import dev.lockstep.raft.LogEntry;
import dev.lockstep.raft.LogSlice;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.SessionOptions;
import dev.lockstep.statemachine.Command;
import dev.lockstep.statemachine.Result;
import dev.lockstep.statemachine.Result.Verdict;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What servers believe about logs, commits and sessions is compared with the events, and one planted belief is false. */
class ClaimsAreTrueTest {

    private static final int CLIENT = 3;

    private final RaftInvariants invariants = RaftInvariants.forCluster(
            new Cluster(3, 1), RaftOptions.DEFAULTS.withSessions(new SessionOptions(10, Duration.ofSeconds(8))));
    private long applied;

    @BeforeEach
    void start() {
        for (int server = 0; server < 3; server++) {
            observe(server, new LogEndRecovered(0));
        }
    }

    @Test
    void aFollowerMustStoreTheSameEntriesDurably() {
        append(0, 3, 1, 2, 2);
        append(1, 2, 1, 2, 2);
        append(2, 2, 1, 1);
        observe(0, new FollowerStores(2, 1, 2));

        assertFails("relies on server 1", 0, new FollowerStores(2, 1, 3));
        assertFails("relies on server 2", 0, new FollowerStores(2, 2, 2));
    }

    @Test
    void aFollowerInALaterTermOrATwinMayLackWhatItAcknowledged() {
        append(0, 1, 1);
        observe(1, new RaftEvent.TermAdvanced(2));
        observe(0, new FollowerStores(1, 1, 1));
        assertFails("relies on server 2", 0, new FollowerStores(1, 2, 1));

        observe(2, new NodeLifecycle.Compromised("twins"));
        observe(0, new FollowerStores(1, 2, 1));
    }

    @Test
    void aSnapshotMustNotHaveALaterConfiguration() {
        Configuration later = Configuration.ofFirst(2);
        append(0, 1, 1);
        observe(0, new RaftEvent.EntriesAppended(2, LogSlice.of(new LogEntry(1, later))));
        observe(0, new SnapshotConfiguration(2, later));

        assertFails("but its log has {0, 1, 2}", 0, new SnapshotConfiguration(1, later));
    }

    @Test
    void aFollowerMustNotCommitBeforeALeader() {
        append(0, 2, 1, 1);
        append(1, 2, 1, 1);
        observe(0, new RaftEvent.CommitAdvanced(1, 1, 1, true));
        observe(1, new RaftEvent.CommitAdvanced(1, 1, 1, false));

        assertFails("no leader has committed more than 1", 1, new RaftEvent.CommitAdvanced(1, 2, 1, false));
    }

    @Test
    void aSessionMustNotExpireEarly() {
        openAndWait(4);

        assertFails("its session is valid", 0, apply(read(), Verdict.EXPIRED));
    }

    @Test
    void aSessionMustNotExpireLate() {
        openAndWait(5);

        assertFails("its session is not valid", 0, apply(read(), Verdict.EXECUTED));
    }

    @Test
    void aSessionIsReplacedOnlyByName() {
        openAndWait(0);

        assertFails(
                "its session is not valid",
                0,
                apply(new Command.OpenSession(CLIENT, 8, Command.OpenSession.NONE), Verdict.OPENED));
    }

    private void openAndWait(int ticks) {
        observe(0, apply(new Command.OpenSession(CLIENT, 7, Command.OpenSession.NONE), Verdict.OPENED));
        for (int i = 0; i < ticks; i++) {
            observe(0, apply(Command.Tick.INSTANCE, Verdict.NOTHING));
        }
    }

    private static Command read() {
        return new Command.Execute(CLIENT, 1, 1, 1, new KeyValueOperation.Get("key"));
    }

    private RaftEvent apply(Command command, Verdict verdict) {
        Result[] results = {new Result(verdict, Outcome.DONE)};
        return new RaftEvent.EntriesApplied(++applied, LogSlice.of(new LogEntry(1, command)), results, new long[] {1});
    }

    private void append(int server, long storedIndex, long... terms) {
        observe(server, new RaftEvent.EntriesAppended(1, LogSlice.of(entriesOfTerms(terms))));
        observe(server, new RaftEvent.LogStored(storedIndex));
    }

    private void observe(int node, ProtocolEvent event) {
        invariants.observe(0, node, event);
    }

    private void assertFails(String detail, int node, ProtocolEvent event) {
        assertThatThrownBy(() -> observe(node, event)).hasMessageContaining(detail);
    }
}
