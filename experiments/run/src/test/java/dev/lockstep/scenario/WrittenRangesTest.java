package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.Faults;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WrittenRangesTest {

    private static final String NOTE = "the range 3..5 includes client 5; the replicas are 0..4";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults=[partition: {groups: [1..2, 3..5], at: 3s}]",
                "faults=[crash: {node: 3-5, at: 3s}]",
                "faults=[isolate: {node: [0, 3..5], at: 3s}]",
                "faults=[crash: {node: {count: 1, of: 3..5}, at: 3s}]",
                "faults=[degrade: {from: 50% of 3..5, loss: 0.1, at: 3s}]",
                "faults=[rollingRestart: {nodes: 3..5, at: 3s, downtime: 1s, gap: 1s}]",
                "faultModel={nodes: [3..5]}",
                "faultModel={maxDown: {3..5: 1}}",
                "network.topology={regions: {names: [us-east-1, eu-west-1], placement: {3..5: eu-west-1}}}"
            })
    void aRangeFromAReplicaToAClientGetsANote(String changes) {
        Scenario scenario = scenario(changes);

        assertThat(scenario.notes()).containsOnlyOnce(NOTE);
        assertThat(scenario.toBuilder().duration(Duration.ofMinutes(2)).build().notes())
                .containsOnlyOnce(NOTE);
        assertThat(ScenarioTree.asWritten(scenario).bind().notes()).containsOnlyOnce(NOTE);
    }

    @Test
    void soDoesOneFromJava() {
        Scenario scenario = Scenario.builder("raft")
                .nodes(5)
                .faults(FaultPlan.of(
                        Faults.at(Duration.ofSeconds(3)).nodes("3..5").partitionFrom("rest")))
                .build();

        assertThat(scenario.notes()).contains(NOTE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"faults=[crash: {group: 1, node: 3..5, at: 3s}]", "faultModel={nodes: [3..5]}"})
    void idsWithinAGroupAreComparedWithItsReplicas(String change) {
        assertThat(scenario("groups=2; nodes=10; " + change).notes())
                .contains("the range 3..5 includes client 5; the replicas of a group are 0..4");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults=[partition: {groups: [0..4, 5..6], at: 3s}]",
                "faults=[crash: {node: [3, 4, 5], at: 3s}]",
                "groups=2; nodes=10; faults=[crash: {node: 3..5, at: 3s}]"
            })
    void otherRangesAndListedIdsGetNone(String changes) {
        assertThat(scenario(changes).notes()).noneMatch(note -> note.contains("the range"));
    }

    @Test
    void aRangeThatWasReplacedGetsNone() {
        Scenario scenario = scenario("faults=[rollingRestart: {nodes: 3..5, at: 3s, downtime: 1s, gap: 1s}]");

        assertThat(ScenarioTree.of(scenario).with(List.of("faults=[]")).bind().notes())
                .doesNotContain(NOTE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "overrides=[{nodes: 3..5, disk: {fsync: 1ms}}]",
                "options.witnesses=4..5",
                "options.requests.members=3..5"
            })
    void fieldsThatTakeOnlyReplicasRejectIt(String changes) {
        assertThatThrownBy(() -> scenario(changes)).hasMessageContaining("5").hasMessageContaining("must");
    }

    private static Scenario scenario(String changes) {
        return ScenarioTree.parse("{protocol: raft, nodes: 5, clients: 2}")
                .with(List.of(changes.split("; ")))
                .bind();
    }
}
