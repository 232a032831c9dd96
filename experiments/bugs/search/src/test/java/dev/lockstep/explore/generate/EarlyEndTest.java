package dev.lockstep.explore.generate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.replication.ReplicaEvent;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

class EarlyEndTest {

    private static final String LOAD =
            "clients: 1, duration: 100s, workload: {closedLoop: {thinkTime: 300ms, stop: 4s}}";

    @Test
    void aRunEndsSoonAfterItsLastFault() {
        assertThat(endSeconds("protocol: register, faults: [crash: {node: 0, at: 20s, restartAfter: 1s}]"))
                .isBetween(22.0, 24.0);
    }

    @Test
    void anOperationWithoutAResponseKeepsItRunning() {
        assertThat(
                        endSeconds(
                                "protocol: register, options: {survivesRestart: false}, faults: [crash: {node: 0, at: 3s, restartAfter: 1ms}]"))
                .isEqualTo(100);
    }

    @Test
    void aLaggingReplicaKeepsItRunning() {
        assertThat(endSeconds("protocol: register", 7, 7, 7)).isLessThan(6);
        assertThat(endSeconds("protocol: register", 7, 6, 7)).isEqualTo(100);
    }

    private static double endSeconds(String fields, long... appliedPositions) {
        Scenario scenario = Scenario.fromYaml("{" + fields + ", " + LOAD + "}");
        EarlyEnd end = new EarlyEnd(scenario);
        for (int replica = 0; replica < appliedPositions.length; replica++) {
            end.observe(0, replica, new ReplicaEvent.Applied(appliedPositions[replica], 0, 0));
        }
        Run run = Runner.prepare(scenario, 1, List.of(end));
        return run.execute(end.stopping(run)).virtualSeconds();
    }
}
