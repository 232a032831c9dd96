package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartedClientTest {

    /** Replicas ignore a reused request id, or answer it with the cached reply of another operation. */
    @ParameterizedTest
    @CsvSource({"pbft, KEEP", "pbft, LOSE_UNSYNCED", "pbft, WIPE", "raft, KEEP", "raft, WIPE"})
    void aClientIsServedAfterItRestartsWithItsClockSetBack(String protocol, String disk) {
        RunResult result =
                Runner.run(Scenario.fromYaml("""
            protocol: PROTOCOL
            nodes: 4
            clients: 1
            workload: {closedLoop: {thinkTime: 20ms}}
            checks: {linearizability: true, watchdog: 2s}
            faults:
              - clock: {node: 4, at: 1500ms, lasts: 1s, step: -10s}
              - crash: {node: 4, at: 2s, restartAfter: 100ms, disk: DISK}
            duration: 5s
            """.replace("PROTOCOL", protocol).replace("DISK", disk)), 1);

        assertPassed(result);
        assertThat(result.operations().succeeded()).isGreaterThan(100);
    }
}
