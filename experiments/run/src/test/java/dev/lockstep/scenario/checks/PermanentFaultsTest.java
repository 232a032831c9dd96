package dev.lockstep.scenario.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Test;

class PermanentFaultsTest {

    private static final String CHECK = "checks: {liveness: {from: 2s, within: 8s}}";
    private static final String LED_BY_0 = "options: {initialState: {term: 1, leader: 0}";

    private static Scenario scenario(String... fields) {
        return Scenario.fromYaml(
                "duration: 14s\nclients: 2\nworkload: {closedLoop: {thinkTime: 500ms}}\n" + String.join("\n", fields));
    }

    private static RunResult raft(String options, String faults) {
        return Runner.run(
                scenario("protocol: raft\nnodes: 3", LED_BY_0 + options + "}", CHECK, "faults: [" + faults + "]"), 1);
    }

    private static CheckResult liveness(RunResult result) {
        return result.checks().stream()
                .filter(check -> check.name().equals("liveness"))
                .findFirst()
                .orElseThrow();
    }

    private static void assertNothingIsOwed(RunResult result, String reason) {
        assertThat(liveness(result).status()).isEqualTo(CheckStatus.UNDECIDED);
        assertThat(liveness(result).reason()).contains(reason);
    }

    @Test
    void raftReplacesALeaderThatCannotReceive() {
        assertThat(liveness(raft("", "{oneWay: {to: [leader], at: 2s}}")).status())
                .isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void withoutCheckQuorumItDoesNotHaveTo() {
        assertNothingIsOwed(
                raft(", elections: {checkQuorum: false}", "{oneWay: {to: [leader], at: 2s}}"), "PARTIAL_CONNECTIVITY");
    }

    @Test
    void aCoreThatElectsNoLeaderInTimeFails() {
        RunResult result = raft(", electionTimeoutMin: 20s, electionTimeoutMax: 30s", "{crash: {node: 0, at: 2s}}");

        assertThat(result.violations().get(0).detail()).contains("has waited for operation", "the core {1, 2}");
    }

    @Test
    void aMinorityOwesNothing() {
        assertNothingIsOwed(raft("", "{crash: {node: 0, at: 2s}}, {pause: {node: 1, at: 3s}}"), "no majority");
    }

    @Test
    void aFlappingServerIsOutsideTheCore() {
        assertNothingIsOwed(
                raft("", "{crash: {node: 0, at: 2s}}, {pause: {node: 1, at: 3s, lasts: 1s}}"), "no majority");
    }

    @Test
    void aWitnessThatIsAheadOfTheOtherServerExcusesTheCore() {
        assertNothingIsOwed(
                raft(", witnesses: [2]", "{crash: {node: 1, at: 100ms, lasts: 1900ms}}, {crash: {node: 0, at: 2s}}"),
                "a witness never leads");
    }

    @Test
    void aClientThatIsCutOffIsOwedNothing() {
        assertThat(liveness(raft("", "{oneWay: {from: [4], to: [0], at: 2s}}")).status())
                .isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void byzantineReplicasCountAgainstTheCore() {
        String faults = "faults: [{byzantine: {node: 1, at: 1s, behaviour: silent}}, {crash: {node: 2, at: 2s}}]";

        assertNothingIsOwed(Runner.run(scenario("protocol: pbft\nnodes: 4", CHECK, faults), 1), "more than f = 1");
    }

    @Test
    void eachGroupHasItsOwnCore() {
        String groups = "protocol: raft\nnodes: 6\ngroups: 2";
        String oneOfEach = "faults: [{crash: {node: 0, at: 2s}}, {isolate: {node: 4, at: 2s}}]";

        assertThat(liveness(Runner.run(scenario(groups, CHECK, oneOfEach), 1)).status())
                .isEqualTo(CheckStatus.PASSED);
        assertNothingIsOwed(
                Runner.run(scenario(groups, CHECK, oneOfEach.replace("node: 0", "node: 3")), 1), "no majority");
    }

    @Test
    void theCheckNeedsALimit() {
        assertThatThrownBy(() -> scenario("protocol: raft", "checks: {liveness: {within: 0s}}"))
                .hasMessageContaining("checks.liveness.within=0s must");
    }
}
