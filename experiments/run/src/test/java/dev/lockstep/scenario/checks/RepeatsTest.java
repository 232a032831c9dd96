package dev.lockstep.scenario.checks;

import static dev.lockstep.scenario.CheckStatus.FAILED;
import static dev.lockstep.scenario.CheckStatus.PASSED;
import static dev.lockstep.scenario.CheckStatus.UNDECIDED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.host.DiskFate;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The repeats that decide {@code progress}, mostly on a store whose limit is five seconds. */
class RepeatsTest {

    private static final String NO_QUORUM = "faults=[crash: {node: [0, 1], at: 4s}]";
    private static final String REJECTS_SOME = "options={victims: EVERY_TWENTIETH, fails: true}";

    private static Scenario scenario(String changes) {
        return ScenarioTree.parse("""
                        protocol: neglectful
                        nodes: 3
                        clients: 2
                        workload: {openLoop: {rate: 40, operations: {keys: {count: 10}}}}
                        duration: 10s
                        """).with(List.of(changes.split("; "))).bind();
    }

    private static CheckResult progress(String changes) {
        return progress(Runner.run(scenario(changes), 3));
    }

    private static CheckResult progress(RunResult result) {
        return result.checks().stream()
                .filter(check -> check.name().equals("progress"))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol=raft; " + NO_QUORUM,
                "protocol=raft; checks.watchdog=1s; faults=[partition: {groups: [[0], [1], [2]], at: 4s}]",
                "protocol=raft; workload={closedLoop: {thinkTime: 50ms}}; " + NO_QUORUM,
                "protocol=raft; workload.openLoop.stop=6s; " + NO_QUORUM,
                "protocol=raft; faults=[isolate: {node: 4, at: 4s}]",
                "protocol=pbft; nodes=4; " + NO_QUORUM,
                "protocol=gossip; faults=[crash: {node: all, at: 4s}]"
            })
    void aCorrectStoreThatEndsInAWaitPassesOnceItsFaultsHaveHealed(String changes) {
        CheckResult check = progress(changes);

        assertThat(check.status()).as(check.reason()).isEqualTo(PASSED);
        assertThat(check.reason()).contains("passes in a repeat with duration=", "its faults healed at 10s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes=3", NO_QUORUM, "network.loss=0.05", "workload={closedLoop: {thinkTime: 50ms}}"})
    void aStoreThatStopsForGoodShortlyBeforeTheEndFails(String change) {
        RunResult result = Runner.run(scenario("options={victims: ALL, from: 7s}; " + change), 3);

        assertThat(result.violations()).singleElement().satisfies(violation -> {
            assertThat(violation.facts().rule()).isEqualTo("stall-persists");
            assertThat(violation.timeNanos()).isEqualTo(10_000_000_000L);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"the run ends in a stall", "no operation of client"})
    void aKnownFailureInARepeatIsCountedAndIsNoPass(String message) {
        RunResult result = Runner.run(
                scenario("options={victims: ALL, from: 7s}; checks.known=[{name: stop, check: progress, message: "
                        + message + "}]"),
                3);

        assertThat(result.status()).isEqualTo(UNDECIDED);
        assertThat(progress(result).reason()).isEqualTo("known failure stop occurred");
        assertThat(result.undecided()).isEmpty();
    }

    @Test
    void aKnownFailureDoesNotExcuseACheckThatIsUndecidedForAnotherReason() {
        Scenario scenario = scenario("options={victims: ALL, from: 7s}; faults=[crash: {node: 2, at: 1s}]; "
                + "checks={recovery: 5s, known: [{name: stop, check: progress, message: no operation of client}]}");
        RunResult result = Runner.run(scenario, 3);

        assertThat(result.verdict().isOpen()).isTrue();
        assertThat(Judge.openRuns(result.expectations(), CheckSummary.of(result.checks())))
                .isOne();
        List<CheckResult> withOtherReason = result.checks().stream()
                .map(check -> check.name().equals("recovery") ? RecordCopy.with(check, "reason", "another") : check)
                .toList();
        assertThat(Judge.openRuns(
                        result.expectations(), CheckSummary.of(result.checks()).plus(withOtherReason)))
                .isEqualTo(2);
    }

    @Test
    void theRunKeepsItsOwnMetricsAndFingerprint() {
        String changes = "protocol=raft; " + NO_QUORUM;

        RunResult repeated = Runner.run(scenario(changes), 3);
        RunResult alone = Runner.run(scenario(changes + "; checks.watchdog=null"), 3);

        assertThat(repeated.fingerprint()).isEqualTo(alone.fingerprint());
        assertThat(repeated.events()).isEqualTo(alone.events());
        assertThat(repeated.operations()).isEqualTo(alone.operations());
        assertThat(repeated.measures()).isEqualTo(alone.measures());
    }

    @Test
    void aToleratedCrashIsNotHealedBecauseThatWouldHideAFailoverThatNeverHappens() {
        String changes =
                "protocol=raft; options={initialState: {term: 1, leader: 0}}; faults=[crash: {node: 0, at: 7s}";

        CheckResult slow = progress(changes + "]; options.electionTimeoutMin=4s; options.electionTimeoutMax=5s");

        assertThat(slow.status()).isEqualTo(PASSED);
        assertThat(slow.reason()).contains("passes in a repeat").doesNotContain("healed");
    }

    @Test
    void laterSuccessesDoNotDiluteTheMissesOfTheRun() {
        // 6 of about 400 requests fail, which would be under 1 % of a longer run
        CheckResult check = progress(
                "workload.openLoop.arrivals=CONSTANT; options={victims: ALL, fails: true, from: 2s, until: 2150ms}; "
                        + "faults=[crash: {node: [0, 1, 2], at: 8s}]");

        assertThat(check.status()).isEqualTo(UNDECIDED);
    }

    @Test
    void aRunThatServedNothingDoesNotPassByARepeat() {
        assertThat(progress("protocol=raft; faults=[crash: {node: [0, 1], at: 0s}]")
                        .status())
                .isEqualTo(UNDECIDED);
    }

    @Test
    void aRepeatThatReachesTheEventLimitIsUndecided() {
        String changes = "protocol=raft; faults=[crash: {node: all, at: 1s}]";
        long events = Runner.run(scenario(changes), 3).events();

        CheckResult check = progress(changes + "; eventLimit=" + (events + 1));

        assertThat(check.status()).isEqualTo(UNDECIDED);
        assertThat(check.reason()).contains("ended early", "eventLimit");
    }

    @Test
    void aRepeatThatLacksWhatTheCallerDidToTheRunIsNoPass() {
        Run run = Runner.prepare(scenario("protocol=raft"), 3);
        run.simulation()
                .schedule(4_000_000_000L, host -> List.of(0, 1, 2).forEach(node -> host.crash(node, DiskFate.KEEP)));

        CheckResult check = progress(run.execute(ProgressListener.NONE));

        assertThat(check.status()).isEqualTo(UNDECIDED);
        assertThat(check.reason()).contains("differed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"faults=[crash: {node: 2, at: 1s}]", "network={loss: 0.02, ordering: DATAGRAM}"})
    void failuresThatAFaultOrLossExcusesMustNotOccurWithoutThem(String change) {
        Scenario scenario = scenario(REJECTS_SOME + "; " + change);

        CheckResult alone =
                progress(Runner.prepare(scenario, 3).withoutCalmRepeat().execute(ProgressListener.NONE));
        CheckResult repeated = progress(Runner.run(scenario, 3));

        assertThat(alone.status()).isEqualTo(PASSED);
        assertThat(repeated.status()).isEqualTo(UNDECIDED);
        assertThat(repeated.reason()).contains("a repeat without faults and loss is undecided");
    }

    @Test
    void aRepeatWithoutLossThatEndsOverloadedIsNotProlongedUntilItFails() {
        Scenario overloaded = Scenario.fromYaml("""
                protocol: raft
                nodes: 3
                clients: 2
                network: {loss: 0.01}
                costs: {receiveMessage: 3ms}
                workload: {openLoop: {rate: 600}}
                duration: 6s
                checks: {watchdog: 3s}
                """);

        CheckResult check = progress(Runner.run(overloaded, 4));

        assertThat(check.status()).as(check.reason()).isNotEqualTo(FAILED);
        assertThat(check.reason()).contains("a repeat without faults and loss").doesNotContain("duration=");
    }

    @Test
    void aViolationWithoutFaultsKeepsItsRule() {
        RunResult result = Runner.run(
                scenario("options={victims: ALL, from: 2s, until: 9s}; faults=[crash: {node: all, at: 2s, lasts: 7s}]"),
                3);

        assertThat(progress(result).status()).isEqualTo(FAILED);
        assertThat(result.violations().get(0).facts().rule()).isEqualTo("client-starved");
    }

    @Test
    void runsThatShareTheRepeatWithoutFaultsExecuteItOnceAndHaveTheSameVerdict() {
        Scenario scenario = scenario(REJECTS_SOME + "; faults=[crash: {node: 2, at: 1s}]");
        CalmRepeat shared = new CalmRepeat();
        Runner.prepare(scenario, 1).sharing(shared).execute(ProgressListener.NONE);

        Run second = Runner.prepare(scenario, 2).sharing(shared);
        RunResult result = second.execute(ProgressListener.NONE);

        assertThat(second.dispatchedEvents()).isEqualTo(result.events());
        assertThat(result.checks()).isEqualTo(Runner.run(scenario, 2).checks());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"protocol=raft", "protocol=raft; faults=[crash: {node: leader, at: 4s}]; network.loss=0.02"})
    void aRunThatServesItsRequestsIsNotRepeated(String changes) {
        Run run = Runner.prepare(scenario(changes), 3);

        RunResult result = run.execute(ProgressListener.NONE);

        assertThat(progress(result).reason()).isEmpty();
        assertThat(run.dispatchedEvents()).isEqualTo(result.events());
    }
}
