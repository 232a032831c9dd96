package dev.lockstep.catalog;

import dev.lockstep.network.Networks;
import dev.lockstep.scenario.Disk;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioBuilder;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * The environment of {@link RaftQuorums} and {@link PbftQuorums}: 100 writes of 100 bytes per second, a one-way delay
 * of 250 us, typical CPU costs and an instant disk.
 */
final class QuorumSetup {

    private QuorumSetup() {}

    static ScenarioBuilder of(String protocol) {
        return Scenario.builder(protocol)
                .nodes(7)
                .clients(5)
                .network(Networks.lan())
                .disk(Disk.instant())
                .workload(Workloads.openLoop(100)
                        .until(Duration.ofSeconds(6))
                        .withOperations(Workloads.uniformKeys(1_000).writesOnly()))
                .duration(Duration.ofSeconds(7));
    }
}
