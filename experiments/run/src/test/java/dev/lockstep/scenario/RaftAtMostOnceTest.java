package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RaftAtMostOnceTest {

    private static final String CLUSTER = """
            protocol: raft
            groups: %d
            nodes: %d
            clients: %d
            duration: 8s
            options:
              initialState: {term: 1, leader: 0}
              reads: {mode: READ_INDEX}
              requests: {forwarding: true, timeout: 3s, atMostOnce: true}
            """;

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aSlowMemberReceivesEachWriteOrReadOnce(int readShare) {
        RunResult result = run("""
                workload: {openLoop: {rate: 30, stop: 6s, operations: {readShare: %d}}}
                faults: [{pause: {node: 1, at: 2s, lasts: 2s}}]
                """.formatted(readShare));

        assertThat(result.messages().get("RequestAccepted").messages())
                .isEqualTo(result.operations().invoked());
        assertThat(result.operations().succeeded())
                .isEqualTo(result.operations().invoked());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void operationsAfterAnExitGoToALiveMemberAtOnce(int groups) {
        RunResult result = run("""
                workload: {openLoop: {rate: 30, stop: 7s}}
                faults: [{kill: {node: %d, at: 2s, lasts: 2s}}]
                """.formatted(3 * groups - 1), groups);

        assertThat(result.operations().succeeded())
                .isEqualTo(result.operations().invoked());
        assertThat(result.wholeRunLatency().maxMillis()).isLessThan(100);
    }

    @Test
    void anExitAbandonsTheWriteInFlightAndRepeatsTheRead() {
        RunResult result = run("""
                workload:
                  script:
                    - {at: 2s, client: 1, kind: PUT, value: a}
                    - {at: 2s, client: 1, kind: GET}
                faults:
                  - pause: {node: 1, at: 1900ms, lasts: 1s}
                  - kill: {node: 1, at: 2100ms}
                """);

        assertThat(result.operations().abandoned()).isEqualTo(1);
        assertThat(result.operations().succeeded()).isEqualTo(1);
        assertThat(result.wholeRunLatency().maxMillis()).isBetween(100.0, 150.0);
    }

    @Test
    void aClientLeavesASilentMemberAfterTheRequestTimeout() {
        RunResult result = run("""
                workload:
                  script:
                    - {at: 2s, client: 1, kind: PUT, value: a}
                    - {at: 7s, client: 1, kind: PUT, value: b}
                faults: [{pause: {node: 1, at: 1s, lasts: 1m}}]
                """);

        assertThat(result.operations().abandoned()).isEqualTo(1);
        assertThat(result.operations().succeeded()).isEqualTo(1);
    }

    @Test
    void aWriteWaitsWhileEveryMemberIsDown() {
        RunResult result = run("""
                workload: {script: [{at: 2500ms, client: 1, kind: PUT, value: a}]}
                faults:
                  - kill: {node: 0, at: 2s, lasts: 1s}
                  - kill: {node: 1, at: 2s, lasts: 1s}
                  - kill: {node: 2, at: 2s, lasts: 1s}
                """);

        assertThat(result.operations().succeeded()).isEqualTo(1);
    }

    @Test
    void theOptionRequiresForwarding() {
        assertThatThrownBy(() -> Scenario.fromYaml("{protocol: raft, options: {requests: {atMostOnce: true}}}"))
                .hasMessageContaining("atMostOnce=true must be false unless requests.forwarding=true");
    }

    private static RunResult run(String fields) {
        return run(fields, 1);
    }

    private static RunResult run(String fields, int groups) {
        RunResult result = Runner.run(Scenario.fromYaml(CLUSTER.formatted(groups, 3 * groups, 3 * groups) + fields), 1);
        assertPassed(result);
        return result;
    }
}
