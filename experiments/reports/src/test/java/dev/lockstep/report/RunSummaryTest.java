package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.scenario.NotEnabled;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RunSummaryTest {

    @Tag("ci")
    @Test
    void aRunWithManyFaultsShowsTheMainMetricsAndCountsTheFaultsThatDoNotFit() {
        String faults = IntStream.range(1, 41)
                .mapToObj(i -> "crash: {node: 2, at: " + i + "00ms}, restart: {node: 2, at: " + i
                        + "50ms}, restart: {node: 1, at: " + i + "60ms}")
                .collect(Collectors.joining(", "));

        assertThat(summary(run("{protocol: raft, nodes: 3, clients: 1, duration: 6s, faults: [" + faults + "]}")))
                .containsSubsequence(
                        "had no effect",
                        "latency      p50 ",
                        "throughput ",
                        "availability ",
                        "operations invoked",
                        "━",
                        "more faults",
                        "fingerprint  ",
                        "--verbose",
                        "--report");
    }

    @Test
    void aClusterWithoutAQuorumIsUndecidedAndHasOnlyLowerBoundsOfLatency() {
        assertThat(summary(run(
                        "{protocol: raft, nodes: 2, clients: 1, faults: [crash: {node: 1, at: 1ms}], duration: 3s}")))
                .contains("UNDECIDED", "latency      p50 above", "100 % unanswered")
                .doesNotContain("all checks held");
    }

    @Test
    void aSmallThroughputKeepsItsSignificantDigits() {
        RunResult result = run(
                "{protocol: echo, clients: 1, duration: 1h, workload: {openLoop: {rate: 0.025, arrivals: CONSTANT}}}");

        assertThat(summary(result)).contains("0.025 successful operations/s");
        assertThat(RunSentences.outcomes(result).get(0)).endsWith("; 0.025 ok per second");
    }

    @Test
    void aRunWithoutClientsShowsTheMetricsOfTheProtocol() {
        assertThat(summary(run("{protocol: raft, nodes: 3, clients: 0, duration: 2s}")))
                .contains("no client operations", "metrics      ");
    }

    @Test
    void aFailedRunShowsItsViolation() {
        assertThat(summary(run("{protocol: echo, duration: 2s, options: {breakAfter: 5}}")))
                .startsWith("\nA CHECK FAILED\nviolation of ");
    }

    @Test
    void trialsShowInHowManyRunsACheckFailed() {
        TrialsReport trials = TrialsReport.of(
                null,
                List.of(run("{protocol: echo, duration: 2s}"), run("{protocol: echo, options: {breakAfter: 5}}")),
                new TreeMap<>());

        for (int limit = 16; limit <= 35; limit++) {
            assertThat(RunSummary.of(trials, null, limit, true).lines())
                    .hasSizeLessThanOrEqualTo(limit)
                    .startsWith("", "A CHECK FAILED")
                    .contains("failed       answer-limit (1 of 2 runs)")
                    .allMatch(line -> line.length() <= 100);
        }
        assertThat(RunSummary.of(trials, null, 30, true).lines()).anyMatch(line -> line.contains("latencyP99Millis"));
    }

    @Test
    void theWorstVerdictComesFirst() {
        Summary checks = new Summary().verdict(new Verdict(Tone.WARNING, "undecided"));
        Summary command = new Summary().verdict(new Verdict(Tone.GOOD, "no case is worse"));

        assertThat(checks.with(command).lines()).containsExactly("", "undecided", "no case is worse");
    }

    @Test
    void manyLinesOnUndecidedChecksAreCounted() {
        assertThat(UndecidedText.first(List.of("a", "b", "c", "d", "e")))
                .containsExactly("a", "b", "c", "and 2 more lines on undecided checks in the full output");
    }

    @Test
    void aNoteContinuesBelowItsText() {
        assertThat(RunSummary.fit("note: " + "word ".repeat(20), 2)).endsWith("      word");
    }

    @Test
    void textWithLineBreaksOrWithoutSpacesIsFitted() {
        assertThat(RunSummary.fit("a\n\tb", 1)).containsExactly("a b");
        assertThat(RunSummary.fit("x".repeat(500), 2))
                .containsExactly("x".repeat(100), " ".repeat(13) + "x".repeat(83) + " ...");
    }

    private static RunResult run(String yaml) {
        return Runner.run(Scenario.fromYaml(yaml), 1);
    }

    /** Checks the size and the outcomes at every limit, and returns the summary of the usual size. */
    private static String summary(RunResult result) {
        for (int limit = 16; limit <= 35; limit++) {
            List<String> lines = RunSummary.of(result, limit, true).lines();
            assertThat(lines)
                    .hasSizeLessThanOrEqualTo(limit)
                    .allMatch(line -> line.length() <= 100 && !line.contains("\n"));
            result.checks()
                    .forEach(check -> assertThat(lines)
                            .anyMatch(line -> line.startsWith(
                                    NotEnabled.includes(check.reason())
                                            ? "not enabled"
                                            : check.status().text())));
        }
        String text = String.join("\n", RunSummary.of(result, 30, true).lines());

        result.checks().forEach(check -> assertThat(text).contains(check.name()));
        return text;
    }
}
