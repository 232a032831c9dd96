package dev.lockstep.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.kernel.Simulation;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Test;

class PbftRestartTest {

    @Test
    void aReplicaThatStartsAgainSyncsWhatItFindsBeforeItSpeaks() {
        Scenario scenario = Scenario.fromYaml("""
        protocol: pbft
        nodes: 4
        workload: {openLoop: {rate: 100, start: 0s}}
        faults: [crash: {node: 1, at: 1s, restartAfter: 1s, disk: KEEP}]
        duration: 3s
        """);
        Simulation simulation = Runner.prepare(scenario, 1).simulation();
        simulation.runUntil(1_999_999_999);
        long before = simulation.diskNanos(1);

        simulation.runUntil(2_000_000_000);

        assertThat(simulation.diskNanos(1)).isGreaterThan(before);
    }
}
