package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RollingRestartTest {

    private static Scenario scenario(String fields, String faults) {
        return Scenario.fromYaml("{clients: 2, duration: 20s, workload: {openLoop: {rate: 20}}, " + fields
                + ", faults: [" + faults + "]}");
    }

    private static List<String> restarted(RunResult result) {
        return result.faults().stream()
                .filter(FaultWindow::hadEffect)
                .map(FaultWindow::fault)
                .filter(text -> text.matches("(stop|crash) node .*"))
                .map(text -> text.replaceAll("\\w+ node (\\d+) .*", "$1"))
                .toList();
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "[follower, follower, leader]",
                "[follower, follower, leader], graceful: false",
                "[leader, leader, leader]",
                "[any, follower, 0]"
            })
    void rolesRestartEachMemberOnceEvenIfLeadershipMoves(String nodes) {
        Scenario scenario = scenario(
                "protocol: raft, nodes: 3",
                "{rollingRestart: {at: 3s, downtime: 1s, gap: 4s, nodes: " + nodes + "}},"
                        + " {isolate: {node: leader, at: 5s, lasts: 2s}}");

        assertThat(Scenario.fromYaml(scenario.toYaml()).faults()).isEqualTo(scenario.faults());
        for (int seed = 1; seed <= 3; seed++) {
            assertThat(restarted(Runner.run(scenario, seed))).containsExactlyInAnyOrder("0", "1", "2");
        }
    }

    @Test
    void eachRoundOfARepetitionRestartsEachMember() {
        Scenario scenario = scenario(
                "protocol: raft, nodes: 3",
                "{rollingRestart: {at: 3s, downtime: 1s, gap: 1s, nodes: [follower, follower, leader], every: 8s, times: 2}}");

        assertThat(restarted(Runner.run(scenario, 1))).containsExactlyInAnyOrder("0", "1", "2", "0", "1", "2");
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {"protocol: raft, nodes: 3", "protocol: pbft, nodes: 4", "protocol: raft, nodes: 6, groups: 2"})
    void aRestartThatWaitsForHealthRestartsAllAndItsResolvedPlanRepeatsTheRun(String cluster) {
        Scenario scenario =
                scenario(cluster, "{rollingRestart: {at: 2s, downtime: 1s, gap: 1500ms, healthTimeout: 8s}}");
        Run run = Runner.prepare(scenario, 1);
        RunResult result = run.execute(ProgressListener.NONE);
        Scenario resolved = Scenario.fromYaml(
                scenario.toBuilder().faults(run.resolvedFaults()).build().toYaml());

        assertPassed(result);
        assertThat(restarted(result)).hasSize(scenario.nodes()).doesNotHaveDuplicates();
        assertThat(run.unwrappedFaults().size()).isEqualTo(scenario.nodes());
        assertThat(resolved.faults()).isNotEqualTo(scenario.faults());
        assertThat(Runner.run(resolved, 1).fingerprint()).isEqualTo(result.fingerprint());
    }

    private static RunResult withFirstReplicaDeafFor(String time) {
        return Runner.run(
                scenario(
                        "protocol: raft, nodes: 3",
                        "{rollingRestart: {at: 2s, downtime: 1s, gap: 1ms, healthTimeout: 9s}}, {oneWay: {from: [1, 2], to: [0], at: 2500ms, lasts: "
                                + time + "}}"),
                1);
    }

    @Test
    void theNextStopWaitsUntilTheRestartedReplicaHasCaughtUp() {
        RunResult result = withFirstReplicaDeafFor("3s");

        assertThat(restarted(result)).containsExactly("0", "1", "2");
        assertThat(result.faults())
                .filteredOn(fault -> fault.fault().startsWith("stop node 1"))
                .allMatch(fault -> fault.fromSeconds() > 5.5);
    }

    @Test
    void aRestartHaltsAndSaysWhyIfAReplicaDoesNotCatchUp() {
        RunResult result = withFirstReplicaDeafFor("15s");

        assertThat(restarted(result)).containsExactly("0");
        assertThat(result.faults())
                .filteredOn(fault -> !fault.hadEffect())
                .hasSize(2)
                .allMatch(fault -> String.valueOf(fault.noEffect()).contains("halted: a replica had not caught up"));
    }

    @Test
    void aProtocolWithUnknownHealthIsRejected() {
        assertThatThrownBy(() -> Scenario.fromYaml(
                                "{protocol: swim, clients: 0, faults: [{rollingRestart: {at: 2s, downtime: 1s, gap: 1s, healthTimeout: 5s}}]}")
                        .validated())
                .hasMessageContaining("healthTimeout must not be set with protocol=swim");
    }

    @Test
    void aTriggeredRestartAlsoRestartsEachMemberOnce() {
        Scenario scenario = scenario(
                "protocol: raft, nodes: 3",
                "{trigger: {when: SEND, nodes: [leader], at: 3s, lasts: 1s, inject: [{rollingRestart: {downtime: 1s, gap: 3s, nodes: [self, follower, follower]}},"
                        + " {pause: {node: 0, at: 2s, lasts: 1ms}}]}}");

        assertThat(restarted(Runner.run(scenario, 1))).containsExactlyInAnyOrder("0", "1", "2");
    }
}
