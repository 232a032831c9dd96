package dev.lockstep.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.replication.ReplicaEvent.Applied;
import dev.lockstep.replication.ReplicaEvent.BecameLeader;
import dev.lockstep.replication.ReplicaEvent.Restarted;
import dev.lockstep.replication.ReplicaEvent.SnapshotInstalled;
import dev.lockstep.replication.ReplicaEvent.SnapshotTaken;
import dev.lockstep.replication.ReplicaEvent.Status;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each test feeds the invariants a legal history, and then the one event that breaks it. */
class ReplicationInvariantsTest {

    private static final ProtocolEvent CRASH = new NodeLifecycle.Crashed(DiskFate.KEEP);
    private static final ProtocolEvent BOOT = new NodeLifecycle.Started(true);

    private final List<Invariant> invariants = List.of(
            new OneLeaderPerTerm(), new SameEntriesEverywhere(), new SameSnapshotsEverywhere(), new NothingGoesBack());

    private void legal(int node, ProtocolEvent... events) {
        for (ProtocolEvent event : events) {
            invariants.forEach(invariant -> invariant.observe(0, node, event));
        }
    }

    private void violates(String rule, int node, ProtocolEvent event) {
        assertThatThrownBy(() -> legal(node, event))
                .isInstanceOf(InvariantViolation.class)
                .extracting(thrown -> ((InvariantViolation) thrown).facts().rule())
                .isEqualTo(rule);
    }

    private static Applied entry(long index) {
        return new Applied(index, index, index);
    }

    private List<Examined> examined() {
        return invariants.stream().map(Invariant::examined).toList();
    }

    @Test
    void eachCountsOnlyWhatCouldHaveViolatedIt() {
        legal(0, BOOT, new Status(1, 0), CRASH, BOOT);
        assertThat(examined()).extracting(Examined::count).containsExactly(0L, 0L, 0L, 0L);

        legal(0, new BecameLeader(1), entry(1), entry(2), new SnapshotTaken(2, 9), new Status(1, 2));
        assertThat(examined()).extracting(Examined::count).containsExactly(1L, 2L, 0L, 1L);
        assertThat(examined()).extracting(Examined::reason).contains("no two snapshots had the same index");

        legal(1, new SnapshotInstalled(2, 9));
        assertThat(examined()).extracting(Examined::count).containsExactly(1L, 2L, 1L, 1L);
    }

    @Test
    void twoServersLeadOneTerm() {
        legal(0, new BecameLeader(1), new BecameLeader(1));
        legal(1, new BecameLeader(2));
        violates("two-leaders", 2, new BecameLeader(1));
    }

    @Test
    void serversApplyDifferentEntriesAtOneIndex() {
        legal(0, entry(0), entry(4));
        legal(1, entry(0));
        violates("different-entry", 1, new Applied(4, 77, 4));
    }

    @Test
    void aServerAppliesAnEntryTwiceWithoutARestart() {
        legal(0, entry(1), entry(2), CRASH, BOOT, entry(1), entry(2), new Restarted(false), entry(1));
        violates("out-of-order", 0, entry(1));
    }

    @Test
    void aServerAppliesAnEntryThatItsSnapshotContains() {
        legal(0, entry(1), entry(2));
        legal(1, new SnapshotInstalled(2, 9));
        violates("out-of-order", 1, entry(2));
    }

    @Test
    void aSnapshotUndoesAppliedEntries() {
        legal(0, entry(1), new SnapshotInstalled(1, 9), entry(2));
        violates("out-of-order", 0, new SnapshotInstalled(1, 9));
    }

    @Test
    void aServerSkipsAnEntryThatAnotherHasApplied() {
        legal(0, entry(1), entry(3), entry(5));
        legal(1, new SnapshotInstalled(3, 9), entry(5));
        legal(2, entry(1));
        violates("skipped-entry", 2, entry(5));
    }

    @Test
    void aServerAppliesAnEntryThatAnotherHasSkipped() {
        legal(0, entry(1), entry(5));
        legal(1, entry(1));
        violates("skipped-entry", 1, entry(3));
    }

    @Test
    void aRestartedServerContinuesWithoutRestoringItsState() {
        legal(0, entry(1), CRASH, BOOT);
        violates("skipped-entry", 0, entry(2));
    }

    @Test
    void anEntryMayFirstBeReportedAfterASnapshotThatContainsIt() {
        legal(0, new SnapshotInstalled(3, 9), entry(4));
        legal(1, entry(3));
        violates("skipped-entry", 1, entry(5));
    }

    @Test
    void snapshotsOfOneIndexDiffer() {
        legal(0, new SnapshotTaken(3, 9), new SnapshotTaken(4, 8));
        legal(1, new SnapshotInstalled(3, 9));
        violates("different-snapshot", 1, new SnapshotInstalled(4, 9));
        violates("different-snapshot", 2, new SnapshotTaken(3, 8));
    }

    @Test
    void aCrashLosesTheTerm() {
        legal(0, new Status(5, 0), new NodeLifecycle.Crashed(DiskFate.WIPE), BOOT, new Status(4, 0));
        legal(0, new Restarted(true), new Status(3, 0), CRASH, BOOT, new Status(2, 0, 1), CRASH, BOOT);
        violates("term-decreased", 0, new Status(1, 0, 1));
    }

    @Test
    void aServerLeadsAnEarlierTermThanBefore() {
        legal(0, new Status(6, 0), new BecameLeader(5), CRASH, BOOT);
        violates("term-decreased", 0, new BecameLeader(4));
    }

    @Test
    void theCommitIndexDecreasesWithinAnIncarnation() {
        legal(0, new Status(1, 9), CRASH, BOOT, new Status(1, 5), new Restarted(false), new Status(1, 3));
        violates("commit-index-decreased", 0, new Status(1, 2));
    }

    @Test
    void anInapplicableInvariantOfCorrectReplicasObservesNothing() {
        assertThat(new CorrectReplicas(Invariant.notApplicable("locks", "there are none")).interests())
                .isEmpty();
    }
}
