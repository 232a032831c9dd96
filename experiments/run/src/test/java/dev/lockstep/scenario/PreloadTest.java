package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static dev.lockstep.scenario.Verdicts.assertPassedExcept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.host.Observer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.workload.Preload;
import dev.lockstep.workload.Workloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreloadTest {

    private static final String COMMON = """
            clients: 2
            duration: 4s
            checks: {linearizability: true}
            """;
    private static final String READS = "workload: {openLoop: {rate: 100, operations: YCSB_C}}\n";
    private static final String WRITES = """
            preload: {size: 5MB}
            workload: {openLoop: {rate: 200, operations: {keys: {count: 50}, writes: {append: 1, compareAndSet: 1, delete: 1}}}}
            """;

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "raft\nnodes: 3",
                "raft\nnodes: 3\noptions: {witnesses: [0]}",
                "pbft\nnodes: 4",
                "raft\nnodes: 6\ngroups: 2",
                "pbft\nnodes: 8\ngroups: 2"
            })
    void everyYcsbReadFindsARecord(String cluster) {
        List<Outcome> outcomes = outcomes(Scenario.fromYaml(COMMON + READS + "protocol: " + cluster));

        assertThat(outcomes)
                .hasSizeGreaterThan(200)
                .allMatch(outcome -> outcome.value() != null && outcome.value().sizeBytes() == 1_000);
    }

    @Test
    void aCompareAndSetExpectsTheInitialValue() {
        List<Outcome> outcomes = outcomes(
                Scenario.fromYaml(COMMON + "protocol: raft\nworkload: {openLoop: {rate: 20, operations: YCSB_F}}"));

        assertThat(outcomes).isNotEmpty().allMatch(Outcome::applied);
    }

    @Test
    void aNewRaftMemberReceivesTheRecordsInASnapshot() {
        RunResult result = run(WRITES + """
                protocol: raft
                nodes: 4
                options: {membership: {initialServers: 3}, initialState: {term: 1, leader: 0, logLengths: [2, 2, 1, 0]}}
                administration:
                  - {at: 1s, action: {addServer: {server: 3}}}
                  - {at: 3s, action: {transferLeadership: {to: 3}}}
                """);

        assertPassed(result);
        assertThat(metric(result, "snapshotsInstalled")).isEqualTo(1);
    }

    @Test
    void onlyAWipedRaftServerNeedsASnapshot() {
        String crash = WRITES + "protocol: raft\nfaults: [{crash: {node: follower, at: 2s, restartAfter: 100ms, disk: ";
        RunResult wiped = run(crash + "WIPE}}]");

        assertPassedExcept(wiped, "raft-safety");
        assertThat(metric(wiped, "snapshotsInstalled")).isEqualTo(1);
        assertThat(metric(run(crash + "LOSE_UNSYNCED}}]"), "snapshotsInstalled"))
                .isZero();
    }

    @Tag("ci")
    @Test
    void onlyAWipedPbftReplicaFetchesAllRecords() {
        String crash =
                WRITES + "protocol: pbft\nnodes: 4\nfaults: [{crash: {node: 2, at: 1100ms, restartAfter: 2s, disk: ";
        RunResult wiped = run(crash + "WIPE}}]");

        assertPassed(wiped);
        assertThat(metric(wiped, "stateTransferBytesFetched")).isGreaterThan(4.9e6);
        assertThat(metric(run(crash + "KEEP}}]"), "stateTransferBytesFetched")).isBetween(1.0, 2e6);
    }

    @Test
    void aPbftViewChangeBeforeTheFirstCheckpointSucceeds() {
        for (String authentication : List.of("SIGNATURES", "MACS")) {
            RunResult result = run(READS + "protocol: pbft\nnodes: 4\nfaults: [{crash: {node: 0, at: 500ms}}]\n"
                    + "options: {viewChangeTimeout: 300ms, clients: {retryTimeout: 200ms}, authentication: "
                    + authentication + "}");

            assertPassed(result);
            assertThat(result.operations().succeeded()).isGreaterThan(200);
        }
    }

    @Test
    void aReplicaThatLosesItsRecordsIsCaught() {
        String wipe = READS
                + "protocol: raft\nnodes: 1\nfaults: [{crash: {node: 0, at: 500ms, restartAfter: 10ms, disk: WIPE}}]\n";
        String unchecked = "clients: 2\nduration: 3s\nchecks: {invariants: false, linearizability: true}\n" + wipe;

        assertThat(Runner.run(Scenario.fromYaml(unchecked), 1).violations().toString())
                .contains("linearizability", ": no value");
        assertPassed(Runner.run(Scenario.fromYaml(unchecked + "preload: {records: 0}"), 1));
    }

    @Test
    void aStoredScenarioKeepsItsRecordsAndOneWithoutTheFieldHasNone() {
        Scenario ycsb = Scenario.fromYaml(READS + "protocol: raft");
        String stored = ycsb.toYaml();

        assertThat(Scenario.fromYaml(stored).initialRecords()).isEqualTo(InitialRecords.of(1_000, 1_000));
        assertThat(Scenario.fromYaml(stored.replace("preloaded: true", "")).initialRecords())
                .isEqualTo(InitialRecords.NONE);
        Scenario built = Scenario.builder("raft")
                .workload(Workloads.openLoop(1).withOperations(Workloads.ycsb('A')))
                .preload(Preload.ofSize(1_001, 100))
                .build();
        assertThat(Scenario.fromYaml(built.toYaml()).initialRecords()).isEqualTo(InitialRecords.of(11, 100));
    }

    @Test
    void aProtocolWithoutSupportIsNamed() {
        Scenario ycsb = Scenario.fromYaml(READS + "protocol: gossip");

        assertThat(ycsb.initialRecords()).isEqualTo(InitialRecords.NONE);
        assertThat(ycsb.notes()).anyMatch(note -> note.startsWith("protocol gossip does not support preloading"));
        assertThatThrownBy(() -> Scenario.fromYaml("{protocol: gossip, preload: {records: 1}}"))
                .hasMessageContaining("protocol=gossip, which does not support preloading");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{records: 1, size: 1MB}",
                "{records: -1}",
                "{size: 11GB}",
                "{records: 1, valueSize: 0}",
                "{records: 2000, valueSize: 1GiB}"
            })
    void anImpossiblePreloadIsRejected(String preload) {
        assertThatThrownBy(() -> Scenario.fromYaml("protocol: raft\npreload: " + preload))
                .hasMessageContaining("preload")
                .hasMessageContaining("must be");
    }

    private static RunResult run(String yaml) {
        return Runner.run(Scenario.fromYaml(COMMON + yaml), 1);
    }

    private static double metric(RunResult result, String name) {
        return Objects.requireNonNull(result.measures().get(name), name).doubleValue();
    }

    private static List<Outcome> outcomes(Scenario scenario) {
        List<Outcome> outcomes = new ArrayList<>();
        Observer watch = (timeNanos, node, event) -> {
            if (event instanceof ClientEvent.Succeeded succeeded) {
                outcomes.add(succeeded.outcome());
            }
        };
        assertPassed(Runner.prepare(scenario, 1, List.of(watch)).execute(ProgressListener.NONE));
        return outcomes;
    }
}
