package dev.lockstep.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Test;

class OperationKindsTest {

    private static final RunResult RESULT = Runner.run(ScenarioTree.parse("""
                            protocol: raft
                            nodes: 3
                            clients: 2
                            workload: {openLoop: {rate: 200, start: 3s, operations: {readShare: 0.5}}}
                            faults: [{crash: {node: leader, at: 5s}}]
                            duration: 12s
                            """).bind(), 1);

    @Test
    void operationsAreCountedByTheirKind() {
        assertThat(RESULT.operationsByKind()).extracting(KindLatency::kind).containsExactly("get", "put");
        assertThat(RESULT.operationsByKind().stream()
                        .mapToLong(kind -> kind.latency().count())
                        .sum())
                .isEqualTo(RESULT.operations().succeeded());
        assertThat(RESULT.operationsByKind())
                .allSatisfy(kind -> assertThat(kind.latency().maxMillis())
                        .as("both kinds waited for a leader")
                        .isGreaterThan(1_000));
    }

    @Test
    void theSlowestTellTheFaultThatTheyWaitedFor() {
        List<SlowOperation> slowest = RESULT.slowestOperations();
        assertThat(slowest).hasSize(10);
        SlowOperation first = slowest.get(0);
        assertThat(first.latencyMillis())
                .isEqualTo(slowest.stream()
                        .mapToDouble(SlowOperation::latencyMillis)
                        .max()
                        .orElseThrow());
        assertThat(first.atSeconds()).isBetween(4.9, 5.2);
        assertThat(first.key()).startsWith("k");
        assertThat(first.client()).isBetween(3, 4);
        assertThat(first.faults()).singleElement().asString().startsWith("crash node ");
        assertThat(slowest)
                .filteredOn(slow -> slow.kind().equals("put"))
                .allSatisfy(slow -> assertThat(slow.phase()).isNotNull());
    }
}
