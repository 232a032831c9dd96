package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static dev.lockstep.scenario.Verdicts.assertPassedExcept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.fault.Faults;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.Observer;
import dev.lockstep.realtime.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restored backups and corrupted disks, and the report of faults that exceed the fault model. */
class DataFaultsTest {

    private static final String OUTSIDE = "outside the fault model of";
    private static final String RAFT = """
            protocol: raft
            nodes: 3
            clients: 2
            options: {initialState: {term: 1, leader: 0}}
            workload: {openLoop: {rate: 50, start: 0s}}
            duration: 5s
            """;

    /** Only nodes 0 and 1 have the writes from 1 s to 2 s, and node 0 never returns. */
    private static final String ONE_COPY_LEFT = "{crash: {node: 2, at: 1s, lasts: 1s}}, {crash: {node: 0, at: 2s}}, ";

    private final List<Long> restartMillis = new ArrayList<>();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "restoreBackup: {node: 1, at: 2s, age: 1s} | from a backup taken at 1s\" \\(lost 25 synced log records, from a period with 25 acknowledged writes",
                "corruptDisk: {node: 1, at: 2s, recovery: TRUNCATE} | recovery TRUNCATE\" \\(lost 25 synced log records\\)",
                "crash: {node: 1, at: 2s, lasts: 0s, disk: WIPE} | WIPE\" \\(lost its whole disk"
            })
    void losingTheLastCopyIsAViolationThatNamesTheFaultAndTheLoss(String fault, String loss) {
        RunResult result = run("faults=[" + ONE_COPY_LEFT + "{" + fault + "}]");

        assertThat(result.violations().get(0).detail())
                .containsPattern("committed entries lost: 25; " + OUTSIDE + " raft")
                .containsPattern(loss)
                .doesNotContain("crash node 0", "crash node 2");
    }

    @Test
    void aBackupThatHasAllSyncedDataIsWithinTheFaultModel() {
        RunResult result = run(
                "faults=[{crash: {node: 1, at: 1s, lasts: 2s}}, {restoreBackup: {node: 1, at: 2s, takenAt: 1.5s}}]");

        assertThat(result.status()).isEqualTo(CheckStatus.PASSED);
        assertThat(reasons(result)).doesNotContain(OUTSIDE);
        assertThat(restartMillis).containsExactly(3_000L);
    }

    @Test
    void aFollowerThatReturnsToACompactedSnapshotRaisesNoFalseAlarm() {
        RunResult result = run(
                "options.snapshots={everyEntries: 10, trailingEntries: 2, timesLastSnapshot: 0}",
                "faults=[{restoreBackup: {node: follower, at: 3s, age: 2s}}, {crash: {node: 0, at: 3.5s, lasts: 1s}}]");

        assertPassedExcept(result, "raft-safety");
        assertThat(reasons(result)).contains(OUTSIDE);
    }

    @Test
    void aServerThatLostItsSnapshotSaysWhyItCannotStart() {
        RunResult result = run(
                "options.snapshots={everyEntries: 10, trailingEntries: 2, timesLastSnapshot: 0}",
                "faults=[{corruptDisk: {node: 1, at: 3s, cell: snapshot, recovery: TRUNCATE}}]");

        assertThat(result.violations().get(0).detail()).contains("but there is no snapshot", OUTSIDE);
    }

    @Test
    void aNodeThatRefusesToStartLosesNothingAndWaitsForTheHeal() {
        RunResult result =
                run("faults=[{corruptDisk: {node: 1, at: 1s}}, {restart: {node: 1, at: 2s}}, {heal: {at: 3s}}]");

        assertThat(restartMillis).containsExactly(3_000L);
        assertThat(result.status()).isEqualTo(CheckStatus.PASSED);
        assertThat(result.faults().get(1).noEffect().reason()).contains("refused to start");
    }

    @Test
    void corruptingAnUnknownCellHasNoEffectAndListsTheCells() {
        RunResult result = run("faults=[{corruptDisk: {node: 1, at: 1s, cell: nothing, recovery: TRUNCATE}}]");

        assertThat(restartMillis).isEmpty();
        assertThat(result.faults().get(0).noEffect().reason()).containsPattern("no synced cell nothing; it had .\\w");
    }

    @Test
    void pbftToleratesFReplicasThatLostDataOrAreByzantineInEachGroup() {
        String restore = "{restoreBackup: {node: 1, at: 2s, age: 1s}}";
        String plan = "faults=[" + restore + ", {byzantine: {node: %d, at: 3s, behaviour: silent}}]";

        RunResult apart = run("protocol=pbft", "nodes=8", "groups=2", plan.formatted(6));
        RunResult together = run("protocol=pbft", "nodes=8", "groups=2", plan.formatted(2));

        assertPassed(apart);
        assertThat(reasons(apart)).doesNotContain(OUTSIDE);
        assertThat(reasons(together)).contains("in group 0, 2 replicas with lost data or Byzantine behaviour (1 ");
    }

    @Test
    void aViolationBlamesNoFaultOfAnotherGroup() {
        RunResult result = run(
                "nodes=6",
                "groups=2",
                "faults=[{restoreBackup: {node: 4, at: 1s, age: 500ms}}, " + ONE_COPY_LEFT
                        + "{restoreBackup: {node: 1, at: 2s, age: 1s}}]");

        assertThat(result.violations().get(0).detail())
                .contains("restore node 1")
                .doesNotContain("restore node 4");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "LEASE | crash: {node: [1, 2], at: 1s} | leaving no quorum of 2 since 1s: \"crash node 1 at 1s\"",
                "LEASE | crash: {node: [1, 2], at: 1s, lasts: 1s} |",
                "LEASE | crash: {node: 1, at: 1s} |",
                "LEASE | clock: {node: 0, at: 1s, driftPartsPerMillion: -400000} | clocks drifted apart",
                "LEASE | clock: {node: all, at: 1s, driftPartsPerMillion: -400000} |",
                "READ_INDEX | clock: {node: 0, at: 1s, driftPartsPerMillion: -400000} |",
                "READ_INDEX | byzantine: {node: 1, at: 1s, behaviour: silent} |"
            })
    void onlyFaultsBeyondTheModelAreNamed(String reads, String fault, String expected) {
        String reasons = reasons(
                run("options.reads.mode=" + reads, "options.elections.checkQuorum=true", "faults=[{" + fault + "}]"));

        if (expected == null) {
            assertThat(reasons).doesNotContain(OUTSIDE);
        } else {
            assertThat(reasons).contains(OUTSIDE, expected);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "restoreBackup: {node: 1, at: 2s} | faults[0].restoreBackup.age is missing",
                "restoreBackup: {node: 1, at: 2s, age: 3s} | age=3s must be between 0s and at=2s",
                "restoreBackup: {node: 1, at: 2s, age: 1s, takenAt: 1s} | must not be set together",
                "corruptDisk: {node: 1, at: 2s, position: 2} | position=2.0 must be between 0 and 1"
            })
    void badInputIsRejected(String fault, String message) {
        assertThatThrownBy(() -> scenario("faults=[{" + fault + "}]")).hasMessageContaining(message);
    }

    @Test
    void theJavaBuilderYieldsTheSameFaultAndRealThreadsRejectIt() {
        Scenario scenario = scenario("faults=[{restoreBackup: {node: 1, at: 2s, age: 1s}}]");

        assertThat(scenario.faults().faults())
                .containsExactly(Faults.at(Duration.ofSeconds(2)).node(1).restoreBackup(Duration.ofSeconds(1)));
        assertThatThrownBy(() -> new RealRun(scenario, 1, new Threads.Pool(1), Duration.ZERO))
                .hasMessageContaining("restoreBackup");
    }

    private static String reasons(RunResult result) {
        return Stream.concat(
                        result.checks().stream().map(CheckResult::reason),
                        result.violations().stream().map(Violation::detail))
                .collect(Collectors.joining("\n"));
    }

    private static Scenario scenario(String... assignments) {
        return ScenarioTree.parse(RAFT).with(List.of(assignments)).bind();
    }

    private RunResult run(String... assignments) {
        Observer observer = (timeNanos, node, event) -> {
            if (event instanceof NodeLifecycle.Started started && started.restart()) {
                restartMillis.add(timeNanos / 1_000_000);
            }
        };
        return Runner.prepare(scenario(assignments), 1, List.of(observer)).execute(ProgressListener.NONE);
    }
}
