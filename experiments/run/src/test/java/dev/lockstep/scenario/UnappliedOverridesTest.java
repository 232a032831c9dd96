package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnappliedOverridesTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | override from 2s on nodes [0, 1]",
                "crash: {node: leader, at: 3s} | override from 2s on nodes [0, 1]",
                "pause: {node: 0, at: 3s, lasts: 100ms} | override from 2s on nodes [0, 1]",
                "crash: {node: 0, at: 1s, lasts: 500ms} | override from 2s on nodes [0, 1]",
                "crash: {node: 0, at: 1s, lasts: 1s} | override from 2s on node 1",
                "rollingRestart: {at: 2s, downtime: 100ms, gap: 500ms} | ''"
            })
    void theReplicasThatDidNotRestartAreReported(String fault, String expected) {
        RunResult result = Runner.run(Scenario.fromYaml("""
                    protocol: raft
                    nodes: 3
                    clients: 0
                    duration: 5s
                    overrides: [{nodes: [0, 1], from: 2s, options: {heartbeatInterval: 20ms}}]
                    """ + "faults: [" + fault + "]"), 1);

        assertThat(result.faults().stream()
                        .filter(window -> !window.hadEffect())
                        .map(FaultWindow::fault))
                .containsExactly(expected.isEmpty() ? new String[0] : new String[] {expected});
    }
}
