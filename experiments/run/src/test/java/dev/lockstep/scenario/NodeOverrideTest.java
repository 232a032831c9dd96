package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassedExcept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.raft.RaftOptions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeOverrideTest {
    private static final String RAFT = """
            protocol: raft
            nodes: 3
            clients: 1
            duration: 6s
            options: {initialState: {term: 1, leader: 0}}
            workload: {openLoop: {rate: 20, operations: {readShare: 0}}}
            """;

    private static RunResult run(String fields) {
        return Runner.run(Scenario.fromYaml(RAFT + fields), 1);
    }

    @Test
    void oneSlowDiskIsMaskedByTheQuorumAndTwoAreNot() {
        assertThat(run("overrides: [{nodes: [2], disk: {fsync: 10ms}}]")
                        .wholeRunLatency()
                        .p50Millis())
                .isLessThan(2);
        assertThat(run("overrides: [{nodes: [1, 2], disk: {fsync: 10ms}}]")
                        .wholeRunLatency()
                        .p50Millis())
                .isBetween(11.0, 13.0);
    }

    @Test
    void costsApplyToTheirReplicaAlone() {
        List<Double> cpu =
                run("overrides: [{nodes: [2], costs: {receiveMessage: 1ms}}]").nodeCpuSeconds();

        assertThat(cpu.get(2)).isGreaterThan(20 * cpu.get(1));
    }

    @Test
    void optionsChangeAtTheFirstRestartFromTheirTimeOn() {
        String faults = "faults: [{crash: {node: 2, at: 1s, restartAfter: 1s}}, {crash: {node: 0, at: 3s}}]\n";
        String impatient =
                "overrides: [{nodes: [2], from: %s, options: {electionTimeoutMin: 200ms, electionTimeoutMax: 201ms}}]";

        assertThat(run(faults + impatient.formatted("2500ms")).fingerprint())
                .isEqualTo(run(faults).fingerprint());
        assertThat(run(faults + impatient.formatted("1500ms"))
                        .measures()
                        .get("preVotesStarted")
                        .longValue())
                .isGreaterThan(run(faults).measures().get("preVotesStarted").longValue());
    }

    @Test
    void anOverrideIsAppliedOnceForAllReplicasWithEqualSettings() {
        var byNode = ReplicaSettings.ofOverridden(Scenario.fromYaml("""
                protocol: raft
                nodes: 9
                overrides:
                  - {nodes: [0..5], options: {heartbeatInterval: 50ms}}
                  - {nodes: [3..8], options: {retryTimeout: 2s}}
                """));

        assertThat(byNode.values())
                .map(settings -> (RaftOptions) settings.deploymentAt(0).options())
                .map(options -> options.heartbeatInterval().toMillis() + " "
                        + options.retryTimeout().toSeconds())
                .containsExactly("50 1", "50 1", "50 1", "50 2", "50 2", "50 2", "150 2", "150 2", "150 2");
        for (int node = 0; node < 9; node++) {
            assertThat(byNode.get(node)).isSameAs(byNode.get(node / 3 * 3));
        }
    }

    @Test
    void laterOverridesApplyOverEarlierOnesInEveryPeriod() {
        Scenario scenario = Scenario.fromYaml(RAFT).toBuilder()
                .overrides(List.of(
                        NodeOverride.of(List.of(1), "options.heartbeatInterval=50ms")
                                .afterRestartFrom(Duration.ofSeconds(2)),
                        NodeOverride.of(List.of(1), "options.retryTimeout=2s")))
                .build();

        assertThat(ReplicaSettings.ofOverridden(scenario).get(1).deployments().values())
                .map(deployment -> (RaftOptions) deployment.options())
                .map(options -> options.heartbeatInterval().toMillis() + " "
                        + options.retryTimeout().toMillis())
                .containsExactly("150 2000", "50 2000");
        assertThat(Scenario.fromYaml(scenario.toYaml())).isEqualTo(scenario);
    }

    @Test
    void overridesWorkWithGroups() {
        RunResult result = Runner.run(
                Scenario.fromYaml(
                        "{protocol: raft, nodes: 6, clients: 2, groups: 2, duration: 4s, workload: {openLoop: {rate: 20}},"
                                + " overrides: [{nodes: [4], options: {electionTimeoutMin: 200ms, electionTimeoutMax: 300ms}}]}"),
                1);

        assertThat(result.nodeCpuSeconds().get(4))
                .as("node 4 leads its group")
                .isGreaterThan(2 * result.nodeCpuSeconds().get(5));
    }

    @Test
    void theProtocolsBoundsAreUndecidedWithDifferentOptions() {
        RunResult result =
                run("checks: {synchronousHop: 10ms}\noverrides: [{nodes: [1], options: {heartbeatInterval: 50ms}}]");

        assertThat(result.undecided())
                .isNotEmpty()
                .allMatch(part -> part.reason().contains("different options"));
    }

    @Test
    void aBoundThatOnlySomeReplicasGuaranteeIsUndecided() {
        RunResult result = run("""
                overrides: [{nodes: [0], options: {elections: {checkQuorum: false}}}]
                faults: [{isolate: {node: 0, at: 100ms}}]
                checks: {watchdog: null}
                """);

        assertPassedExcept(result, "leader-has-followers");
        assertThat(result.undecided()).anyMatch(part -> part.reason().contains("only some replicas"));
    }

    @Test
    void aSafetyViolationIsReportedWhateverTheOptions() {
        RunResult result = run("""
                overrides: [{nodes: [1], options: {heartbeatInterval: 50ms}}]
                faults:
                  - crash: {node: 0, at: 2s}
                  - crash: {node: 1, at: 2s, restartAfter: 10ms, disk: WIPE}
                  - crash: {node: 2, at: 2s, restartAfter: 10ms, disk: WIPE}
                """);

        assertThat(result.violations()).hasSize(1);
    }

    @Test
    void clientsCanBeNearerThanReplicas() {
        RunResult result = run("network: {topology: {mesh: {delay: 20ms, clientDelay: 1ms}}}");

        assertThat(result.wholeRunLatency().p50Millis()).isBetween(42.0, 43.0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{nodes: [3], disk: {fsync: 1ms}} | overrides[0].nodes=3 must be a replica between 0 and 2",
                "{nodes: [1], disk: {fsnc: 1ms}} | overrides[0].disk.fsnc=1ms is unknown",
                "{nodes: [1], options: {heartbeatInterval: 5s}} | must be below electionTimeoutMin",
                "{nodes: [1], from: 1s, disk: {fsync: 1ms}} | must not be set with costs or disk",
                "{nodes: [1], disk: slow} | overrides[0].disk",
                "{nodes: [1]} | options is missing"
            })
    void mistakesAreNamed(String override, String message) {
        assertThatThrownBy(() -> run("overrides: [" + override + "]")).hasMessageContaining(message);
    }
}
