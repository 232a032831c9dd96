package dev.lockstep.scenario.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.realtime.Threads;
import dev.lockstep.sampling.PremiseSearch;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.FastCluster;
import dev.lockstep.scenario.KnownFailure;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.results.CheckText;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KnownFailuresTest {

    @ParameterizedTest
    @ValueSource(strings = {"SWALLOWED", "REPLICA", "EXIT", "DEADLOCK", "CHECK"})
    void theSuggestedEntryCountsAFailureAndLeavesTheRunUndecided(String bug) {
        String advice = KnownFailure.advice(run(bug, "").violations().get(0));

        RunResult result = run(bug, advice.substring(advice.indexOf('{'), advice.lastIndexOf('}') + 1));

        assertThat(CheckStatus.of(result.checks())).isEqualTo(CheckStatus.UNDECIDED);
        assertThat(knownLines(result)).contains("known failure NAME  occurred (times: ");
    }

    @Test
    void anotherFailureStillFailsAndTheEntryGetsANote() {
        RunResult result =
                run("REPLICA", "{name: A, message: exits with status}, {name: B, check: progress, message: no answer}");

        assertThat(result.violations()).hasSize(1);
        assertThat(knownLines(result)).contains("A  did not occur: if it is fixed", "B  did not occur");
    }

    @Test
    void aCheckThatCombinesInvariantsDoesNotPassAfterAKnownViolationOfOne() {
        Scenario scenario = Scenario.fromYaml("""
                name: membership
                protocol: raft
                nodes: 4
                options: {membership: {ownTermFirst: false}}
                workload: {openLoop: {rate: 10}}
                randomAdministration: {actions: 50}
                faults:
                  - isolate: {node: leader, at: 3s, lasts: 3s, every: 5s, times: 3}
                  - dropMessages: {type: AppendEntries, to: 2, at: 3s, lasts: 15s}
                duration: 40s
                checks: {known: [{name: A, check: leader-completeness, message: lacks entry}]}
                """ + FastCluster.YAML);

        RunResult result = PremiseSearch.firstFrom(
                81,
                "the known violation occurs",
                seed -> Runner.run(scenario, seed),
                run -> !knownLines(run).contains("did not occur"));

        assertThat(result.checks())
                .anyMatch(check -> check.name().equals("raft-safety") && check.status() == CheckStatus.UNDECIDED);
    }

    @Test
    void anEntryThatDoesNotOccurLeavesARunPassed() {
        assertThat(CheckStatus.of(run("NONE", "{name: A, message: no answer}").checks()))
                .isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void aStallAfterAKnownCrashIsUndecided() {
        assertThat(run("EXIT", "{name: A, message: exits with status 3}").checks())
                .anyMatch(check -> check.reason().startsWith("known failure crashed a node"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".*", ".", "\\w+", "lost|", "("})
    void aMessageThatMatchesAnythingOrIsMalformedIsRejected(String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new KnownFailure("A", message, null))
                .withMessageStartingWith("message=");
    }

    @Test
    @Tag("ci")
    void aRealRunThatAKnownFailureEndsHasNotReachedItsTimeLimit() {
        Scenario scenario = Scenario.fromYaml(
                "{protocol: faulty, options: {bug: EXIT}, checks: {known: [{name: A, message: exits with status 3}]}}");

        RealResult result = new RealRun(scenario, 1, Threads.perReplica(), Duration.ZERO).execute();

        assertThat(result.stopped()).isEqualTo("VIOLATION");
        assertThat(CheckStatus.of(result.checks())).isEqualTo(CheckStatus.UNDECIDED);
    }

    private static String knownLines(RunResult result) {
        return String.join("\n", CheckText.knownFailures(CheckSummary.of(result.checks())));
    }

    private static RunResult run(String bug, String known) {
        return Runner.run(Scenario.fromYaml("""
        name: known
        protocol: faulty
        duration: 10s
        options: {bug: %s}
        checks: {watchdog: 2s, known: [%s]}
        """.formatted(bug, known)), 1);
    }
}
