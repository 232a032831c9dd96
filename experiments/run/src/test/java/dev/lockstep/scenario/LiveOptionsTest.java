package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LiveOptionsTest {
    private static final String RAFT = """
            protocol: raft
            nodes: 3
            clients: 1
            duration: 6s
            options: {initialState: {term: 1, leader: 0}}
            workload: {openLoop: {start: 0s, rate: 20, operations: {readShare: 0}}}
            """;

    private static final String DELAY =
            "{nodes: [0, 1, 2], from: 1s, live: true, options: {replication: {batchDelay: 15ms}}}";

    private static RunResult run(String yaml) {
        RunResult result = Runner.run(Scenario.fromYaml(yaml), 1);
        assertPassed(result);
        return result;
    }

    @Test
    void aLiveOverrideTakesEffectWithoutARestartAndTheBoundsStillApply() {
        RunResult result = run(RAFT.replace("duration: 6s", "duration: 20s")
                + "checks: {synchronousHop: 30ms}\noverrides: [" + DELAY + "]");

        assertThat(result.wholeRunLatency().p50Millis()).isBetween(15.0, 18.0);
    }

    @ParameterizedTest
    @CsvSource({"500ms", "1200ms"})
    void replicasThatAreDownOrRestartLaterGetTheNewValue(String crashAt) {
        String fields = """
                overrides: [{nodes: [0], options: {electionTimeoutMin: 200ms, electionTimeoutMax: 201ms}}, %s]
                faults: [{crash: {nodes: [0, 1, 2], at: %s, restartAfter: 600ms}}]
                """.formatted(DELAY, crashAt);

        assertThat(run(RAFT + fields).wholeRunLatency().p50Millis()).isBetween(15.0, 18.0);
    }

    @Test
    void aShorterDelayReleasesTheBatchThatIsBeingCollected() {
        String fields = """
                overrides:
                  - {nodes: [0], from: 1s, live: true, options: {replication: {batchDelay: 1ms}}}
                  - {nodes: [0], from: 700ms, live: true, options: {replication: {batchDelay: 3s}}}
                """;

        assertThat(run(RAFT + fields).wholeRunLatency().maxMillis()).isBetween(50.0, 310.0);
    }

    @Test
    void aChangeReachesOnlyItsReplicasInAnyGroup() {
        String groups = RAFT.replace("nodes: 3", "nodes: 6\ngroups: 2").replace("clients: 1", "clients: 2");

        RunResult result = run(groups + "overrides: [" + DELAY.replace("0, 1, 2", "3") + "]");

        assertThat(result.wholeRunLatency().meanMillis()).isBetween(5.0, 10.0);
        assertThat(result.wholeRunLatency().maxMillis()).isGreaterThan(15);
    }

    @Test
    void aLargerBatchSizeSpeedsUpPbft() {
        String pbft = """
                protocol: pbft
                nodes: 4
                clients: 16
                duration: 300ms
                options: {batching: {maxRequests: 1, concurrentBatches: 1}}
                workload: {closedLoop: {start: 0s, operations: {readShare: 0}}}
                """;
        String change = "overrides: [{nodes: [0], from: 50ms, live: true, options: {batching: {maxRequests: 16}}}]";

        assertThat(run(pbft + change).operations().succeeded())
                .isGreaterThan(2 * run(pbft).operations().succeeded());
    }

    @Test
    void aLiveOverrideIsTheSameInJavaAndInYaml() {
        Scenario scenario = Scenario.fromYaml(RAFT).toBuilder()
                .overrides(List.of(NodeOverride.of(List.of(0, 1, 2), "options.replication.batchDelay=15ms")
                        .liveFrom(Duration.ofSeconds(1))))
                .build();

        assertThat(scenario).isEqualTo(Scenario.fromYaml(RAFT + "overrides: [" + DELAY + "]"));
        assertThat(Scenario.fromYaml(scenario.toYaml())).isEqualTo(scenario);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            from: 1s, options: {electionTimeoutMin: 9s}             | overrides[0].options.electionTimeoutMin needs a restart
            from: 1s, options: {replication: {pipelineBytes: 9}}    | live options of raft are replication.maxBatchEntries,
            from: 1s, options: {replication: {batchDealy: 1ms}}     | did you mean batchDelay
            from: 1s, options: {replication: {maxBatchEntries: 0}}  | maxBatchEntries=0 must
            options: {replication: {maxBatchEntries: 1}}            | from is missing
            from: 1s, disk: {fsync: 1ms}                            | must not be set with costs or disk
            """)
    void anInvalidLiveOverrideIsRejectedWithItsCause(String fields, String message) {
        assertThatThrownBy(() -> Scenario.fromYaml(RAFT + "overrides: [{nodes: [0], live: true, " + fields + "}]"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }
}
