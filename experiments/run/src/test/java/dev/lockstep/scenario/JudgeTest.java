package dev.lockstep.scenario;

import static dev.lockstep.scenario.CheckStatus.FAILED;
import static dev.lockstep.scenario.CheckStatus.NOT_RUN;
import static dev.lockstep.scenario.CheckStatus.PASSED;
import static dev.lockstep.scenario.CheckStatus.UNDECIDED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.check.FailedCode;
import dev.lockstep.scenario.CheckResult.Kind;
import dev.lockstep.scenario.FaultWindow.NoEffect;
import dev.lockstep.scenario.results.RequiredChecks;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JudgeTest {

    private static final Expectations WAIVING = new Expectations(true, false);
    private static final CheckResult SAFE = check("safety", PASSED, Kind.CHECK);
    private static final CheckResult OCCURRED = check("known failure stop", UNDECIDED, Kind.KNOWN_FAILURE);

    @ParameterizedTest
    @CsvSource({
        "FAILED,    CHECK,               FAILED,    FAILED,    FAILED",
        "UNDECIDED, CHECK,               UNDECIDED, UNDECIDED, WAIVED",
        "UNDECIDED, AFTER_KNOWN_FAILURE, UNDECIDED, WAIVED,    WAIVED",
        "PASSED,    CHECK,               PASSED,    PASSED,    PASSED",
        "NOT_RUN,   CHECK,               NOT_RUN,   UNDECIDED, WAIVED",
        "NOT_RUN,   NOT_ENABLED,         NOT_RUN,   WAIVED,    WAIVED"
    })
    void aWaiverChangesTheConclusionAndNeverTheStatus(
            CheckStatus outcome, Kind kind, CheckStatus status, Conclusion usual, Conclusion waived) {
        List<CheckResult> checks = List.of(check("x", outcome, kind));

        assertThat(Judge.ofChecks(Expectations.DEFAULT, checks))
                .extracting(Verdict::status, Verdict::conclusion)
                .containsExactly(status, usual);
        assertThat(Judge.ofChecks(WAIVING, checks))
                .extracting(Verdict::status, Verdict::conclusion)
                .containsExactly(status, waived);
    }

    @Test
    void theWordsOfAReasonDecideNothing() {
        List<CheckResult> checks = List.of(
                new CheckResult("known failure x", UNDECIDED, null, "", "known failure x occurred"),
                new CheckResult(
                        "y", NOT_RUN, 0L, "", NotEnabled.RECOVERY.examined().reason()));

        assertThat(Judge.ofChecks(Expectations.DEFAULT, checks.subList(0, 1)).isOpen())
                .isTrue();
        assertThat(Judge.ofChecks(Expectations.DEFAULT, checks.subList(1, 2)).isOpen())
                .isTrue();
    }

    @Test
    void progressIsRequiredToExamineSomethingOnlyIfTheScenarioSetsIt() {
        List<CheckResult> checks = List.of(check("progress", NOT_RUN, Kind.CHECK));

        assertThat(Judge.ofChecks(Expectations.DEFAULT, checks).causes()).isEmpty();
        assertThat(Judge.ofChecks(new Expectations(false, true), checks).causes())
                .containsExactly(new Cause.NothingExamined());
    }

    @ParameterizedTest
    @CsvSource({
        "ROLE_VACANT,   false, TIME_LIMIT, UNDECIDED",
        "ROLE_VACANT,   true,  TIME_LIMIT, PASSED",
        "NOT_TRIGGERED, false, TIME_LIMIT, UNDECIDED",
        "NOT_TRIGGERED, false, STOPPED,    PASSED",
        "NOT_REACHED,   false, TIME_LIMIT, PASSED",
        "HARMLESS,      false, TIME_LIMIT, PASSED"
    })
    void aListedFaultMustHappenIfTheRunGaveItTheTime(
            NoEffect.Kind kind, boolean isGenerated, String stopped, CheckStatus expected) {
        FaultWindow fault = new FaultWindow("f", 1, 1, new NoEffect("", "f", isGenerated, kind));

        assertThat(Judge.ofRun(Expectations.DEFAULT, List.of(SAFE), List.of(fault), stopped)
                        .status())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            crash: {node: previous leader, at: 1s}                              | ROLE_VACANT   | UNDECIDED
            trigger: {when: SEND, type: TimeoutNow, inject: [crash: {node: 0}]} | NOT_TRIGGERED | UNDECIDED
            trigger: {when: SEND, delay: 20s, inject: [crash: {node: 0}]}       | NOT_TRIGGERED | UNDECIDED
            restart: {node: 0, at: 1s}                                          | HARMLESS      | PASSED
            """)
    void aRunRecordsHowFarEachFaultGot(String fault, NoEffect.Kind kind, CheckStatus status) {
        RunResult result =
                Runner.run(Scenario.fromYaml("{protocol: raft, nodes: 3, duration: 4s, faults: [" + fault + "]}"), 1);

        assertThat(result.faults().getFirst().noEffect())
                .extracting(NoEffect::kind)
                .isEqualTo(kind);
        assertThat(result.status()).isEqualTo(status);
    }

    @Test
    void anExceptionInACheckGivesNoVerdictUnlessAnotherRunHasFailed() {
        Verdict threw = Judge.ofChecks(Expectations.DEFAULT, List.of(check(FailedCode.OBSERVER, FAILED, Kind.CHECK)));
        Verdict failed = Judge.ofChecks(Expectations.DEFAULT, List.of(check("x", FAILED, Kind.CHECK)));

        assertThat(threw.status()).isEqualTo(FAILED);
        assertThat(threw.conclusion()).isEqualTo(Conclusion.NO_VERDICT);
        assertThat(Judge.ofAll(List.of(threw, failed)).conclusion()).isEqualTo(Conclusion.FAILED);
    }

    @Test
    void aCrossedThresholdFailsEvenAnUndecidedRun() {
        Verdict passed = Judge.ofChecks(Expectations.DEFAULT, List.of(SAFE));
        Verdict open = Judge.withThresholds(passed, List.of(), List.of("a"));

        assertThat(open.isOpen()).isTrue();
        assertThat(Judge.withThresholds(open, List.of("b"), List.of()).status()).isEqualTo(FAILED);
    }

    @Test
    void aSearchToleratesOneOpenRunInTwentyButDoesNotCountItAsPassed() {
        CheckSummary summary = new CheckSummary(new CheckSummary.Counts(19, 0, 1, 0), List.of());

        assertThat(Judge.ofSearch(summary, 1, List.of(), false).conclusion()).isEqualTo(Conclusion.WAIVED);
        assertThat(Judge.ofSearch(summary, 1, List.of(), true).conclusion()).isEqualTo(Conclusion.UNDECIDED);
        assertThat(Judge.ofSearch(summary, 1, List.of("x"), false).conclusion()).isEqualTo(Conclusion.NO_VERDICT);
    }

    @Test
    void aCheckCountsAsOpenInExactlyTheRunsInWhichNoKnownFailureIsItsReason() {
        List<CheckResult> known = List.of(
                OCCURRED,
                new CheckResult(
                        "progress", UNDECIDED, null, "", "known failure stop occurred", Kind.AFTER_KNOWN_FAILURE));
        List<CheckResult> open = List.of(OCCURRED, new CheckResult("progress", UNDECIDED, null, "", "too slow"));

        CheckSummary summary = CheckSummary.of(known)
                .plus(open)
                .merge(CheckSummary.of(open).plus(known).plus(known));

        assertThat(Judge.openRuns(Expectations.DEFAULT, summary)).isEqualTo(2);
        assertThat(summary.checks().getLast().reason()).isEqualTo("too slow (among other reasons)");
        assertThat(RequiredChecks.neverPassed(summary, _ -> true)).isEmpty();
        assertThat(RequiredChecks.neverPassed(CheckSummary.of(open), _ -> true)).containsExactly("progress");
    }

    private static CheckResult check(String name, CheckStatus status, Kind kind) {
        return new CheckResult(name, status, null, "", "", kind);
    }
}
