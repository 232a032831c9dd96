package dev.lockstep.scenario.checks;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.NeglectfulProtocol;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks {@code progress} and {@code recovery} with groups that are idle, overloaded or stalled. */
class GroupProgressTest {

    private static final String FIRST_GROUP_IS_SERVED = "{at: 2s, client: 0, kind: GET, key: k0}";

    private static RunResult run(String... changes) {
        return Runner.run(ScenarioTree.parse("""
                protocol: neglectful
                nodes: 12
                groups: 4
                clients: 4
                duration: 10s
                """).with(List.of(changes)).bind(), 1);
    }

    private static String script(String... operations) {
        return "workload={script: [" + String.join(", ", operations) + "]}";
    }

    @Test
    void overloadedGroupsAreDecidedWithoutASecondSimulation() {
        int before = NeglectfulProtocol.REPLICAS_CREATED.get();

        assertPassed(run(
                "workload={openLoop: {start: 1s, rate: 120}}", "costs.receiveMessage=50ms", "options.givesUp=true"));
        assertThat(NeglectfulProtocol.REPLICAS_CREATED.get() - before).isEqualTo(12);
    }

    @Test
    void overloadOfOtherGroupsDoesNotExcuseAStarvedOne() {
        RunResult result = run(
                "workload={openLoop: {start: 1s, rate: 120}}",
                "overrides=[{nodes: [0, 1, 2], costs: {receiveMessage: 100ms}}]",
                "options={givesUp: true, victims: ALL, from: 15s}",
                "duration=30s");

        assertThat(result.violations())
                .as("%s", result.undecided())
                .singleElement()
                .asString()
                .contains("in group 1");
    }

    @Test
    void anIdleGroupWithoutAQuorumIsUndecided() {
        RunResult result = Runner.run(Scenario.fromYaml("""
                protocol: raft
                nodes: 6
                clients: 2
                groups: 2
                workload: {openLoop: {rate: 10, operations: {keys: {count: 1}}}}
                faults: [{crash: {node: 3, at: 1s}}, {crash: {node: 4, at: 1s}}]
                duration: 4s
                """), 1);

        assertThat(result.undecided()).singleElement().asString().contains("group 1", "no quorum");
    }

    @Test
    void idleGroupsAndAFirstOperationAtTheEndLeaveNothingUndecided() {
        RunResult result = run(
                script(FIRST_GROUP_IS_SERVED, "{at: 9999.999ms, client: 1, kind: GET, key: k1}"), "checks.recovery=5s");

        assertPassed(result);
        assertThat(result.undecided()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{victims: ALL, from: 3s}", "{victims: ALL, from: 3s, fails: true}"})
    void aGroupWhoseOnlyOperationIsNotServedFails(String options) {
        RunResult result =
                run(script(FIRST_GROUP_IS_SERVED, "{at: 8s, client: 1, kind: GET, key: k1}"), "options=" + options);

        assertThat(result.violations()).singleElement().asString().contains("group 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGroupThatWasLastSeenUnservedBeforeTheHealingHasNotRecovered(boolean fails) {
        RunResult result = run(
                script(FIRST_GROUP_IS_SERVED, "{at: 500ms, client: 1, kind: GET, key: k1}"),
                "options={victims: ALL, until: 1s, fails: " + fails + "}",
                "faults=[pause: {node: 0, at: 1s, lasts: 100ms}]",
                "checks={recovery: 5s, watchdog: null}");

        assertThat(result.undecided())
                .singleElement()
                .matches(part -> part.about().startsWith("group 1"));
    }

    @Test
    void recoveryIsUndecidedIfEveryGroupIsIdle() {
        RunResult result = run(
                script(FIRST_GROUP_IS_SERVED), "faults=[pause: {node: 0, at: 3s, lasts: 1s}]", "checks.recovery=5s");

        assertThat(result.undecided()).hasSize(4).allMatch(part -> part.check().equals("recovery"));
    }

    @Test
    void theFaultsThatCostGroupsTheirQuorumAreNamedOnce() {
        RunResult result =
                run("machines={count: 3}", "workload={openLoop: {rate: 20}}", "faults=[crash: {machine: all, at: 2s}]");

        assertThat(result.checks())
                .filteredOn(check -> check.reason().contains("outside the fault model"))
                .hasSize(1);
    }

    @Test
    void aCorruptionThatMissesAReplicaDoesNotCountAgainstItsGroup() {
        // only group 0 has written to its disks
        RunResult result = run(
                "machines={count: 3}",
                "options={victims: ALL, from: 4s, syncsWrites: true}",
                script("{at: 1s, client: 0, kind: PUT, key: k0, value: a}", "{at: 5s, client: 1, kind: GET, key: k1}"),
                "faults=[corruptDisk: {machine: 0, at: 2s}, corruptDisk: {machine: 1, at: 2s}]",
                "checks.watchdog=3s");

        assertThat(result.violations()).singleElement().asString().contains("in group 1", "succeeded from 5s");
    }
}
