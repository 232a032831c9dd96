package dev.lockstep.scenario.checks;

import static dev.lockstep.scenario.CheckStatus.FAILED;
import static dev.lockstep.scenario.CheckStatus.NOT_RUN;
import static dev.lockstep.scenario.CheckStatus.PASSED;
import static dev.lockstep.scenario.CheckStatus.UNDECIDED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.collect.Collections2;
import dev.lockstep.check.Undecided;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.CheckVerdict;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.results.CheckText;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckLedgerTest {

    private static final String LOST_QUORUM = "{crash: {node: %d, at: 2s}}, {crash: {node: %d, at: 2s}}";

    @Test
    void everyCheckIsListedWithWhatItExaminedOrWhyItDidNotRun() {
        RunResult result = raft();

        assertThat(result.checks())
                .extracting(CheckResult::name, CheckResult::status, CheckResult::reason)
                .containsExactly(
                        tuple("raft-safety", PASSED, ""),
                        tuple("linearizability", PASSED, ""),
                        tuple("progress", PASSED, ""),
                        tuple("recovery", NOT_RUN, "checks.recovery is not set"),
                        tuple("convergence", NOT_RUN, "checks.synchronousHop is not set"));
        assertThat(check(result, "progress").examined())
                .isEqualTo(result.operations().invoked());
        assertThat(result.status()).isEqualTo(PASSED);
    }

    @Test
    void aCheckThatExaminedNothingHasNotPassed() {
        RunResult idle = Runner.run(Scenario.fromYaml("{protocol: echo, nodes: 3, clients: 0, duration: 2s}"), 1);

        assertThat(check(idle, "answer-limit").reason()).isEqualTo("there were no events to examine");
        assertThat(idle.verdicts()).containsOnlyKeys("answer-limit", "progress").doesNotContainValue(CheckVerdict.HELD);
        assertThat(idle.verdict().text()).isEqualTo("nothing was checked");
    }

    @Test
    void aCheckThatTheOptionsRuleOutIsListed() {
        assertThat(check(raft("options.reads.mode=LOCAL_STALE"), "reads-are-current")
                        .status())
                .isEqualTo(NOT_RUN);
    }

    @Test
    void withoutAnyResponseNeitherProgressNorLinearizabilityPasses() {
        RunResult result = raft(
                "checks.linearizability=true",
                "faults=[{partition: {at: 0s, groups: [[0, 1, 2], [3, 4]]}}]",
                "checks.watchdog=2s");

        assertThat(check(result, "linearizability").status()).isEqualTo(UNDECIDED);
        assertThat(check(result, "progress").reason()).startsWith("no operation succeeded");
    }

    @Test
    void aRunThatEndsInAStallPassesIfServiceReturns() {
        RunResult result = raft("faults=[{degrade: {at: 4s, delay: 1m}}]");

        assertThat(result.verdict().text()).isEqualTo("all checks held");
        assertThat(check(result, "progress").reason()).contains("calm phase");
    }

    @Test
    void readsThatSucceedDoNotHideWritesThatHang() {
        RunResult result = raft(
                "options.reads.mode=LOCAL_STALE",
                "faults=[{degrade: {at: 4s, from: [0, 1, 2], to: [0, 1, 2], delay: 1m}}]");

        assertThat(check(result, "progress").reason()).startsWith("the run ended in a wait");
    }

    @Test
    void aSingleServerThatIsDownIsNotBlamed() {
        RunResult result =
                raft("nodes=1", "faults=[{crash: {node: 0, at: 2s}}]", "checks={watchdog: 2s, recovery: 2s}");

        assertThat(result.undecided()).extracting(Undecided::check).containsExactly("recovery");
        assertThat(check(result, "progress").status()).isEqualTo(PASSED);
    }

    @Test
    void aGroupThatNeverHadAQuorumIsAskedInTheCalmPhase() {
        RunResult result = twoGroups(LOST_QUORUM.formatted(3, 4).replace("2s", "0s"));

        assertThat(check(result, "progress").status()).isEqualTo(PASSED);
        assertThat(check(result, "progress").reason()).contains("calm phase");
        assertThat(twoGroups(LOST_QUORUM.formatted(2, 5)).status()).isEqualTo(PASSED);
    }

    @Test
    void aHealthyGroupDoesNotHideOneThatIsStuck() {
        RunResult result = Runner.run(Scenario.fromYaml("""
                protocol: neglectful-raft
                groups: 2
                nodes: 6
                clients: 2
                options: {victims: ALL, from: 4s, groups: 2}
                workload: {openLoop: {rate: 20}}
                duration: 6s
                """), 1);

        assertThat(check(result, "progress").status()).isEqualTo(FAILED);
        assertThat(check(result, "progress").reason()).contains("group 0");
    }

    @Test
    void writesThatAreLostWithAWipedDiskAreAViolation() {
        RunResult result = raft(
                "faults=[{crash: {node: 2, at: 1s, restartAfter: 3s}}, {crash: {node: 0, at: 3s}}, {crash: {node: 1, at: 3s, restartAfter: 1s, disk: WIPE}}]");

        assertThat(check(result, "raft-safety").status()).isEqualTo(FAILED);
        assertThat(check(result, "leader-completeness").reason()).contains("server 1 lost its disk");
        assertThat(check(result, "progress").status()).isEqualTo(UNDECIDED);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aWipedDiskThatLosesNothingLeavesRaftUndecided(int server) {
        RunResult result = raft("faults=[{crash: {node: " + server + ", at: 3s, restartAfter: 3s, disk: WIPE}}]");

        assertThat(result.verdict().text()).isEqualTo("no check failed, but UNDECIDED: raft-safety");
        assertThat(result.checked()).containsExactly("linearizability");
    }

    @Test
    void pbftIsUndecidedOnceMoreThanFDisksAreWiped() {
        String wipe = "{crash: {node: %d, at: 2s, restartAfter: 1s, disk: WIPE}}";
        String scenario = "{protocol: pbft, nodes: 4, workload: {openLoop: {rate: 20}}, duration: 5s, faults: [%s]}";

        RunResult one = Runner.run(Scenario.fromYaml(scenario.formatted(wipe.formatted(1))), 1);
        RunResult two =
                Runner.run(Scenario.fromYaml(scenario.formatted(wipe.formatted(1) + ", " + wipe.formatted(2))), 1);

        assertThat(check(one, "pbft-safety").status()).isEqualTo(PASSED);
        assertThat(check(two, "pbft-safety").status()).isEqualTo(UNDECIDED);
    }

    @Test
    void aSummaryDoesNotDependOnTheOrderOfItsRuns() {
        List<CheckResult> runs = List.of(
                new CheckResult("x", PASSED, 5L, "reads", ""),
                new CheckResult("x", NOT_RUN, 0L, "", "a"),
                new CheckResult("x", NOT_RUN, 0L, "", "it is not set", CheckResult.Kind.NOT_ENABLED),
                new CheckResult("x", UNDECIDED, 1L, "reads", "c"),
                new CheckResult("x", UNDECIDED, 1L, "reads", "b"));

        for (List<CheckResult> order : Collections2.permutations(runs)) {
            CheckSummary summary = CheckSummary.EMPTY;
            for (CheckResult run : order) {
                summary = summary.plus(List.of(run));
            }

            assertThat(CheckText.lines(summary))
                    .containsExactly(
                            "checks       x  undecided in 2 of 3 runs that checked it, passed in 1; not run in 2 more (reads: 7): b"
                                    + " (among other reasons); some runs did not enable it");
        }
    }

    @Test
    void aCheckOfSomeRunsHasPassedInAllThatCheckedIt() {
        CheckResult passed = new CheckResult("x", PASSED, null, "", "");
        CheckSummary some =
                CheckSummary.of(List.of(passed)).plus(List.of(passed)).plus(List.of());

        assertThat(CheckText.lines(some)).containsExactly("checks       x  passed in all 2 runs that checked it");
        assertThat(CheckText.lines(some.plus(List.of(notEnabled("x"))))).isEqualTo(CheckText.lines(some));
        assertThat(CheckText.lines(some.plus(List.of(notRun("x", "nothing was owed")))))
                .containsExactly(
                        "checks       x  passed in all 2 runs that checked it; not run in 1 more: nothing was owed");
    }

    @Test
    void checksThatNoRunRequestedShareALine() {

        CheckSummary summary = CheckSummary.of(List.of(notEnabled("a"), notEnabled("b"), notEnabled("c")))
                .plus(List.of(notRun("b", "there were no reads")));

        assertThat(CheckText.lines(summary))
                .containsExactly(
                        "checks       b  not run: there were no reads; some runs did not enable it",
                        "             not enabled: a, c");
    }

    private static CheckResult notEnabled(String name) {
        return new CheckResult(name, NOT_RUN, null, "", "it is not set", CheckResult.Kind.NOT_ENABLED);
    }

    private static CheckResult notRun(String name, String reason) {
        return new CheckResult(name, NOT_RUN, null, "", reason);
    }

    @Test
    void countsOfDifferentUnitsAreNotAdded() {
        CheckResult events = new CheckResult("x", PASSED, 5_000L, "events", "");
        CheckResult periods = new CheckResult("x", PASSED, 2L, "quiet periods", "");
        CheckResult none = new CheckResult("x", NOT_RUN, 0L, "rumors", "none");

        assertTotalInAnyOrder(List.of(events, periods, periods, none), null, "");
        assertTotalInAnyOrder(List.of(periods, periods, none), 4L, "quiet periods");
    }

    private static void assertTotalInAnyOrder(List<CheckResult> runs, @Nullable Long examined, String unit) {
        for (List<CheckResult> order : Collections2.permutations(runs)) {
            CheckSummary summary = CheckSummary.EMPTY;
            for (CheckResult run : order) {
                summary = summary.plus(List.of(run));
            }

            assertThat(summary.checks())
                    .extracting(CheckSummary.Total::examined, CheckSummary.Total::unit)
                    .containsExactly(tuple(examined, unit));
        }
    }

    @Test
    void runsWithoutAnyCheckAreNotCountedAsPassed() {
        CheckSummary summary = CheckSummary.of(raft().checks())
                .plus(raft("checks={invariants: false, watchdog: null, linearizability: false}")
                        .checks());

        assertThat(CheckText.verdict(summary, "runs"))
                .isEqualTo("no check failed, but nothing was checked in 1 of 2 runs");
    }

    private static RunResult twoGroups(String faults) {
        return raft("groups=2", "nodes=6", "checks.watchdog=3s", "faults=[" + faults + "]");
    }

    private static RunResult raft(String... settings) {
        ScenarioTree base = ScenarioTree.parse("""
                protocol: raft
                nodes: 3
                clients: 2
                options: {initialState: {term: 1, leader: 0}}
                workload: {openLoop: {rate: 40}}
                duration: 10s
                """);
        return Runner.run(base.with(List.of(settings)).bind(), 1);
    }

    private static CheckResult check(RunResult result, String name) {
        return result.checks().stream()
                .filter(check -> check.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
