package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.realtime.Threads;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;

/** Stale reads early and late in a history that is in a file, with and without a proof. The only replica loses its disk. */
@Tag("full")
class StaleReadMatrixTest {

    @Matrix.Factory
    List<DynamicTest> staleReadsOnRealThreadsAreFound() {
        Matrix matrix = new Matrix();
        for (String protocol : List.of("raft", "canary-register")) {
            for (String time : List.of("4s", "15s")) {
                matrix.add(
                        protocol + " at " + time,
                        3,
                        () -> run(protocol, time),
                        report -> assertThat(report.text()).contains("no order of the operations"));
            }
        }
        return matrix.tests();
    }

    private static Report run(String protocol, String time) {
        String yaml = """
                {protocol: %s, nodes: 1, clients: 2, duration: 20s, checks: {invariants: false, linearizability: true, watchdog: null},
                 workload: {openLoop: {rate: 500, start: 1s, operations: {readShare: 0.5, keys: {count: 500}}}},
                 faults: [{crash: {node: 0, at: %s, restartAfter: 100ms, disk: WIPE}}]}
                """.formatted(protocol, time);
        RunResult result = new RealRun(ScenarioTree.parse(yaml).bind(), 1, Threads.perReplica(), Duration.ZERO)
                .execute()
                .asRunResult();
        return new Report(!result.violations().isEmpty(), result.violations().toString());
    }
}
