package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RegressionVerdictTest {

    private static final String CHECK = "linearizability";

    @Test
    void aFailureThatRecursFails() {
        assertThat(verdict("reads: {mode: LOCAL_STALE}", "duration: 7s, faults: [isolate: {node: leader, at: 3s}]")
                        .causes())
                .containsExactly(new Cause.CheckFailed(CHECK));
    }

    @Test
    void aFixPassesOnceALastingFaultHasHealed() {
        assertThat(verdict("", "duration: 3s, faults: [isolate: {node: 0, at: 0s}, isolate: {node: 1, at: 0s}]")
                        .status())
                .isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void aFixMayKeepAListedFaultFromHappening() {
        assertThat(verdict("", "duration: 4s, faults: [crash: {node: previous leader, at: 1s, lasts: 1s}]")
                        .status())
                .isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void aCheckThatIsSwitchedOffShowsNoFixAlthoughTheRunPasses() {
        Scenario scenario = scenario("", "duration: 4s, checks: {linearizability: false}");
        RunResult result = Runner.run(scenario, 1);

        assertThat(result.status()).isEqualTo(CheckStatus.PASSED);
        assertThat(Regression.verdict(scenario, result, CHECK, CHECK).causes())
                .singleElement()
                .isInstanceOf(Cause.FixNotShown.class);
    }

    private static Verdict verdict(String options, String fields) {
        Scenario scenario = scenario(options, fields + ", checks: {linearizability: true}");
        return Regression.verdict(scenario, Runner.run(scenario, 1), CHECK, CHECK);
    }

    private static Scenario scenario(String options, String fields) {
        return Scenario.fromYaml("{protocol: raft, nodes: 3, options: {" + options + "},"
                + " workload: {openLoop: {rate: 100, operations: {keys: {count: 1}}}}, " + fields + "}");
    }
}
