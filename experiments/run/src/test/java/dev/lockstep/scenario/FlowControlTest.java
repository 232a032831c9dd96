package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.measure.OperationCounts;
import dev.lockstep.sampling.PremiseSearch;
import dev.lockstep.scenario.notes.RunNote;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FlowControlTest {
    private static final String STORM = "retryAmplification";

    private static final String LARGE_VALUES = """
            nodes: 4
            clients: 5
            network: {bandwidth: {rate: 100Mbps}}
            workload: {openLoop: {rate: 20, operations: {readShare: 0, valueSize: 100kB}}}
            faults: [partition: {groups: [[0, 1], [2, 3]], at: 5s, lasts: 10s}]
            duration: 50s
            """ + FastCluster.MACHINES;

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"protocol: raft", "protocol: pbft"})
    void aBacklogOfLargeValuesDrains(String protocol) {
        RunResult result = run(LARGE_VALUES + protocol);

        assertThat(result.operations().pending()).isLessThan(5);
        assertThat(result.caveats()).noneMatch(note -> note.kind() == RunNote.Kind.OVERLOAD);
        assertThat(result.measures()).doesNotContainKey(STORM);
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"protocol: raft", "protocol: pbft"})
    void withoutFlowControlItCausesAStormAtTheNic(String protocol) {
        Scenario scenario = ScenarioTree.parse(LARGE_VALUES + protocol)
                .with(List.of("flowControl=false", "workload.openLoop.rate=30", "duration=40s"))
                .bind();

        PremiseSearch.first(
                "a storm", seed -> Runner.run(scenario, seed).measures(), measures -> measures.containsKey(STORM));
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol: raft, options: {giveUpAfter: 800ms}, workload: {openLoop: {rate: 50}}",
                "protocol: raft, options: {giveUpAfter: 50ms}, workload: {openLoop: {rate: 1}}",
                "protocol: raft, options: {giveUpAfter: 1s}, workload: {closedLoop: {thinkTime: 500ms}}",
                "protocol: pbft, options: {clients: {giveUpAfter: 800ms}}, workload: {openLoop: {rate: 50}}",
                "protocol: pbft, options: {clients: {giveUpAfter: 800ms}}, workload: {closedLoop: {thinkTime: 500ms}}"
            })
    void clientsThatGiveUpBeforeTheirFirstRetryFindTheNewLeader(String fields) {
        String yaml = "{nodes: 4, clients: 1, faults: [crash: {node: leader, at: 5s}], " + fields + "}";
        OperationCounts early = run(yaml, "duration=20s").operations();
        OperationCounts late = run(yaml, "duration=30s").operations();

        assertThat(early.abandoned()).isPositive();
        assertThat(late.succeeded()).isGreaterThan(early.succeeded());
        assertThat(late.abandoned()).isEqualTo(early.abandoned());
    }

    @Test
    void aLoadAboveTheCapacityNamesTheResource() {
        // three copies of 100 kB take 24 ms
        RunResult result = run(LARGE_VALUES + "protocol: raft", "workload.openLoop.rate=50");

        assertThat(result.caveats()).contains(new RunNote(RunNote.Kind.OVERLOAD, "NIC", 0));
    }

    @Test
    void anOutageWithABusyDiskIsNoStorm() {
        RunResult result = run(
                "{protocol: raft, nodes: 3, clients: 4, disk: {fsync: 20ms}, workload: {openLoop: {rate: 200, operations: {readShare: 0}}},"
                        + " faults: [partition: {groups: [[0, 1, 2, 3], [4, 5, 6]], at: 5s, lasts: 15s}], options: {searchInterval: 5ms}, duration: 20s}");

        assertThat(result.operations().pending()).isGreaterThan(1000);
        assertThat(result.measures()).doesNotContainKey(STORM);
    }

    @Test
    void aSettingThatWouldHaveNoEffectIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Scenario.fromYaml("{preset: etcd-3.5, flowControl: false}"))
                .withMessageContaining("flowControl=")
                .withMessageContaining("must not be set");
    }

    private static RunResult run(String yaml, String... assignments) {
        return Runner.run(ScenarioTree.parse(yaml).with(List.of(assignments)).bind(), 1);
    }
}
