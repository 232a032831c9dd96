package dev.lockstep.scenario.checks;

import static dev.lockstep.scenario.Verdicts.assertPassedExcept;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Test;

class StabilityTest {

    @Test
    void aPbftRequestThatArrivesAfterItsCommitsCausesNoViewChange() {
        RunResult result = run("""
                protocol: pbft, options: {persistence: BLOCKING, batching: {inlineBytes: 0}, viewChangeTimeout: 200ms},
                network: {ordering: DATAGRAM, reordering: {probability: 0.1, extraDelay: 20ms}},
                workload: {openLoop: {rate: 2, arrivals: CONSTANT}}
                """);

        assertThat(stability(result).status()).isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void aPbftPrimaryProposesWhenItsOwnCheckpointCompletesTheQuorum() {
        RunResult result = run("""
                protocol: pbft, options: {log: {checkpointInterval: 1, watermarkDistance: 1}},
                overrides: [{nodes: [0], disk: {fsync: 10ms}}], workload: {closedLoop: {outstanding: 2}}
                """);

        assertThat(result.operations().succeeded()).isGreaterThan(50);
    }

    @Test
    void aPbftReplicaServesWaitingReadsAfterAStateTransfer() {
        RunResult result = run("""
                protocol: pbft, workload: {openLoop: {rate: 50, stop: 1050ms}},
                options: {log: {checkpointInterval: 1, watermarkDistance: 2}, optimizations: {readOnly: true, tentative: true}},
                network: {ordering: DATAGRAM}, faults: [dropMessages: {at: 500ms, lasts: 3s, type: Commit, to: [3]}]
                """);

        assertPassedExcept(result, "recovery");
    }

    @Test
    void raftIsStableAgainAfterAFault() {
        RunResult result = run("""
                protocol: raft, options: {electionTimeoutMin: 200ms, electionTimeoutMax: 400ms, heartbeatInterval: 50ms},
                workload: {openLoop: {rate: 20}}, faults: [pause: {node: leader, at: 1s, lasts: 1s}]
                """);

        assertThat(stability(result).status()).isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void aForwardedRequestMayNeedARetryIfASnapshotCoversItsEntry() {
        Scenario scenario = Scenario.fromYaml("""
                protocol: raft
                options: {electionTimeoutMax: 1.2s, persistence: BLOCKING, snapshots: {everyEntries: 3, trailingEntries: 1}, requests: {forwarding: true, timeout: 2.4s}}
                nodes: 4
                clients: 2
                network: {ordering: DATAGRAM, jitter: {meanCalm: 1.2s, meanEpisode: 600ms, extraDelay: {uniform: {min: 0s, max: 8.25ms}}}}
                workload:
                  script:
                    - {at: 2s, client: 0, kind: PUT, key: k0, value: a}
                    - {at: 2s, client: 0, kind: PUT, key: k0, value: b}
                    - {at: 2s, client: 0, kind: PUT, key: k0, value: c}
                    - {at: 3s, client: 0, kind: PUT, key: k0, value: d}
                    - {at: 3s, client: 0, kind: PUT, key: k0, value: e}
                    - {at: 3s, client: 0, kind: PUT, key: k0, value: f}
                    - {at: 3s, client: 0, kind: PUT, key: k0, value: g}
                    - {at: 3s, client: 0, kind: PUT, key: k0, value: h}
                    - {at: 4s, client: 0, kind: PUT, key: k0, value: i}
                    - {at: 4s, client: 0, kind: PUT, key: k0, value: j}
                    - {at: 4s, client: 1, kind: PUT, key: k0, value: k}
                    - {at: 4s, client: 0, kind: PUT, key: k0, value: l}
                duration: 5s
                checks: {synchronousHop: 78ms}
                """);

        RunResult result = Runner.run(scenario, 902237);

        assertThat(result.messages()).containsKey("InstallSnapshot");
        assertThat(stability(result).status()).isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void theCheckDoesNotRunIfOptionsChange() {
        RunResult result = run("""
                protocol: raft, workload: {openLoop: {rate: 1}},
                overrides: [{nodes: [0], from: 1s, live: true, options: {replication: {batchDelay: 15ms}}}]
                """);

        assertThat(stability(result).reason()).isEqualTo("options may change during the run");
    }

    private static CheckResult stability(RunResult result) {
        return result.checks().stream()
                .filter(check -> check.name().equals("stability"))
                .findFirst()
                .orElseThrow();
    }

    private static RunResult run(String fields) {
        return Runner.run(
                Scenario.fromYaml(
                        "{nodes: 4, clients: 1, duration: 4s, checks: {synchronousHop: 30ms}, " + fields + "}"),
                1);
    }
}
