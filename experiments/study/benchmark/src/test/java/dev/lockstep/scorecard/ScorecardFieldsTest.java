package dev.lockstep.scorecard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Requires a decision about each field of the environment, so that the scorecard ignores none silently. */
class ScorecardFieldsTest {
    /** The scorecard always chooses these itself. It runs one group, which needs no routing. */
    private static final List<String> REPLACED =
            List.of("name", "description", "protocol", "duration", "routing", "unset", "runtimeRevision");

    static final List<String> COPIED = List.of(
            "options={heartbeatInterval: 17ms}",
            "nodes=7",
            "clients=3",
            "network={loss: 0.01}",
            "costs={receiveMessage: 2ms}",
            "disk={fsync: 17ms}",
            "workload={openLoop: {rate: 70}}",
            "eventLimit=1000000",
            "shuffleTies=true",
            "process={cores: 2, wakesLate: 0s, replicaWakeUp: 0s, clients: {wakeUp: 0s, callback: 0s},"
                    + " observers: {wakeUp: 0s, callback: 0s}}",
            "pauses={every: 5s, lasts: 10ms}",
            "preload={size: 1MB}",
            "flowControl=false");

    static final List<String> NOTED = List.of(
            "groups=2",
            "administration=[{at: 1s, action: {transferLeadership: {to: 1}}}]",
            "randomAdministration={}",
            "faults=[{crash: {node: 0, at: 1s}}]",
            "randomFaults={}",
            "churn={every: 5s, lasts: 1s}",
            "checks={recovery: 5s}",
            "logicalProcesses=2",
            "overrides=[{nodes: [2], disk: {fsync: 10ms}}]",
            "ignoredSettings=[log-level]",
            "presetNotes=[assumed a version]",
            "deadline=3s",
            "window={from: 3s}",
            "memory={limit: 1GiB}",
            "faultModel={except: [clock]}",
            "machines={count: 8}",
            "controllers=[{adaptiveLoad: {successRatio: 99%}}]");

    @Test
    void everyFieldIsCopiedNotedOrReplaced() {
        List<String> decided = new ArrayList<>(REPLACED);
        Stream.concat(COPIED.stream(), NOTED.stream()).forEach(assignment -> decided.add(field(assignment)));

        assertThat(Scenario.class.getRecordComponents())
                .extracting(RecordComponent::getName)
                .as("see docs/internals/extending.md#add-a-scenario-field")
                .containsExactlyInAnyOrderElementsOf(decided);
    }

    @ParameterizedTest
    @FieldSource("COPIED")
    void aCopiedFieldReachesTheColumn(String assignment) throws ReflectiveOperationException {
        var accessor = Scenario.class.getMethod(field(assignment));

        assertThat(accessor.invoke(plan(assignment).contenders().get(0).scenario()))
                .isNotEqualTo(accessor.invoke(plan().contenders().get(0).scenario()));
    }

    @ParameterizedTest
    @FieldSource("NOTED")
    void anUnusedFieldCausesANote(String assignment) {
        assertThat(plan(assignment).notes()).hasSize(plan().notes().size() + 1);
    }

    private static ScorecardPlan plan(String... assignments) {
        Scenario base =
                ScorecardBuilder.defaultEnvironment().toBuilder().nodes(8).build();
        return new ScorecardBuilder(List.of("raft", "pbft"))
                .environment(ScenarioTree.of(base).with(List.of(assignments)).bind())
                .build();
    }

    private static String field(String assignment) {
        return assignment.substring(0, assignment.indexOf('='));
    }
}
