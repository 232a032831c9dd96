package dev.lockstep.scenario.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Verdicts;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Progress is owed exactly while the current voters have a quorum. */
class OwedProgressTest {

    private static final String REMOVAL = "administration=[{at: 2s, action: {removeServer: {server: 1}}}]";
    private static final String TWO_REMOVALS =
            "administration=[{at: 2s, action: {removeServer: {server: 4}}}, {at: 4s, action: {removeServer: {server: 3}}}]";

    private static RunResult run(String... changes) {
        return Runner.run(scenario(changes), 1);
    }

    private static Scenario scenario(String... changes) {
        String base =
                "{protocol: raft, nodes: 3, clients: 1, workload: {openLoop: {rate: 5}}, checks: {watchdog: 10s}, duration: 30s}";
        return ScenarioTree.parse(base).with(List.of(changes)).bind();
    }

    private static void assertNothingIsOwed(RunResult result) {
        Verdicts.assertPassed(result);
        assertThat(result.checks().toString()).contains("service returned in the calm phase");
    }

    @Test
    void aRemovedServerDoesNotCount() {
        assertNothingIsOwed(run(REMOVAL, "faults=[{crash: {node: 2, at: 8s}}]"));
    }

    @Test
    void aServerThatMissedItsRemovalDoesNotCount() {
        assertNothingIsOwed(run(REMOVAL, "faults=[{crash: {node: 1, at: 1s, lasts: 9s}}, {crash: {node: 2, at: 8s}}]"));
    }

    @Test
    void sparesDoNotReplaceTheOnlyVoter() {
        assertNothingIsOwed(run("options.membership.initialServers=1", "faults=[{crash: {node: 0, at: 8s}}]"));
    }

    @Test
    void aMajorityOfTheRemainingVotersOwesProgress() {
        String crashes = "{crash: {node: [2, 3, 4], at: 8s}}";
        Verdicts.assertPassed(
                run("nodes=5", TWO_REMOVALS, "faults=[" + crashes + "]", "checks.liveness={from: 8s, within: 15s}"));

        // service is owed in spite of the crashes, so the calm phase leaves them
        Run lateCrash = Runner.prepare(
                scenario(
                        "nodes=5",
                        TWO_REMOVALS,
                        "faults=[{crash: {node: [3, 4], at: 8s}}, {crash: {node: leader, at: 28s}}]",
                        "options={electionTimeoutMin: 2s, electionTimeoutMax: 3s}"),
                1);
        RunResult result = lateCrash.execute(ProgressListener.NONE);

        Verdicts.assertPassed(result);
        assertThat(lateCrash.dispatchedEvents()).isGreaterThan(result.events());
        assertThat(lateCrash.simulation().isUp(4)).isFalse();
    }

    @Test
    void aDeathInSwimMayWaitForOtherUpdates() {
        Scenario crowded = Scenario.fromYaml("""
        protocol: swim
        options: {piggybackLimit: 1, lifeguard: {localHealth: false}}
        nodes: 16
        clients: 1
        network: {topology: {mesh: {delay: 15.2ms}}, ordering: DATAGRAM}
        workload: {script: []}
        faults:
          - crash: {node: 4, at: 82s}
          - partition: {at: 66s, lasts: 3.6s, groups: [[1, 9, 15, 5, 3, 2, 6, 13, 4, 12, 11, 10], [0, 8, 7, 14]]}
        duration: 10m
        shuffleTies: true
        checks: {watchdog: null, linearizability: false, synchronousHop: 75ms}
        """);

        Verdicts.assertPassed(Runner.run(crowded, 10164));
    }
}
