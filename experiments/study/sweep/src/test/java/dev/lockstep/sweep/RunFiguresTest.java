package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Test;

class RunFiguresTest {

    @Test
    void aFaultThatNobodyCouldFeelIsNoRecovery() {
        Scenario echo = Scenario.fromYaml("{protocol: echo, nodes: 2, clients: 4, duration: 8s, workload: {openLoop:"
                + " {rate: 100, start: 2s}}, faults: [{crash: {node: 0, at: 1s, restartAfter: 500ms}}]}");

        assertThat(RunFigures.of(Runner.run(echo, 1))).doesNotContainKey("recoveryMaxSeconds");
    }
}
