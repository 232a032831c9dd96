package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.page.Banner;
import dev.lockstep.page.Tone;
import dev.lockstep.results.Summary;
import dev.lockstep.results.Wrapping;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.views.SummaryText;
import java.util.List;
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
                        "latency      p50 ",
                        "throughput ",
                        "availability ",
                        "operations invoked",
                        "  1  crash node 2 at 100ms",
                        "more faults",
                        "had no effect",
                        "more, shown by --verbose",
                        "fingerprint  ");
    }

    @Test
    void ofManyFaultsTheScreenShowsThoseWithTheLongestOutages() {
        String pauses = IntStream.range(0, 25)
                .mapToObj(i -> "pause: {node: follower, at: " + (3000 + 40 * i) + "ms, lasts: 1ms}, ")
                .collect(Collectors.joining());

        assertThat(summary(run("{protocol: raft, nodes: 3, clients: 1, duration: 9s, workload: {openLoop: {rate: 50}},"
                        + " faults: [" + pauses + "crash: {node: leader, at: 5s}]}")))
                .containsPattern(
                        "  1  pause node .* no outage\n  \\d  crash node . at 5s +down .* s\n  and \\d+ more faults");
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
                "{protocol: echo, clients: 1, duration: 1h, workload: {openLoop: {rate: 0.02474, arrivals: CONSTANT}}}");

        assertThat(summary(result)).contains("throughput   0.02474 op/s");
    }

    @Test
    void aRunWithoutClientsShowsTheMetricsOfTheProtocol() {
        assertThat(summary(run("{protocol: raft, nodes: 3, clients: 0, duration: 2s}")))
                .containsSubsequence("no client operations", " metric ", " value");
    }

    @Test
    void aViolationIsWholeAndReplacesTheMetricsWhichTheDetailsStillHave() {
        RunResult result = run("{protocol: echo, duration: 2s, options: {breakAfter: 5}}");

        assertThat(summary(result))
                .startsWith("A CHECK FAILED\nviolation of ")
                .containsIgnoringWhitespaces(result.violations().get(0).text())
                .contains("operations invoked")
                .doesNotContain("latency");
        assertThat(Summary.linesOf(out -> RunReport.print(result, out)))
                .anyMatch(line -> line.startsWith("latency      "))
                .endsWith("A CHECK FAILED");
    }

    @Test
    void aFaultHasItsOutageInItsRow() {
        assertThat(summary(run("{protocol: raft, nodes: 3, clients: 1, duration: 9s, workload: {openLoop: {rate: 50}},"
                        + " faults: [pause: {node: follower, at: 3s, lasts: 1ms}, crash: {node: leader, at: 5s}]}")))
                .containsPattern("  1  pause node .* no outage\n  2  crash node . at 5s +down [12]\\.\\d+ s\n");
    }

    @Test
    void aFailedRunThatTheLogLacksIsNotReportedAsPassed() {
        Scenario scenario = Scenario.fromYaml("{protocol: echo, duration: 2s, options: {breakAfter: 5}}");
        RunSummary failed = new RunSummary(scenario, Runner.run(scenario, 1), RunDetails.NONE);

        assertThat(ExperimentReport.outcome(
                                scenario,
                                failed,
                                RunLog.of(new CheckSummary(new CheckSummary.Counts(2, 0, 0, 0), List.of())))
                        .status())
                .isEqualTo(Conclusion.FAILED);
    }

    @Test
    void theWorstVerdictComesFirst() {
        Summary summary = new Summary()
                .verdict(new Banner(Tone.GOOD, "no case is worse"))
                .verdict(new Banner(Tone.WARNING, "undecided"));

        assertThat(new SummaryText(summary, Summary.Layout.LEADING).lines(""))
                .containsExactly("undecided", "no case is worse");
    }

    @Test
    void aNoteContinuesBelowItsText() {
        assertThat(Wrapping.of("note: " + "word ".repeat(20))).endsWith("      word");
    }

    @Test
    void wrappingKeepsPaddingAndWholeCharacters() {
        assertThat(Wrapping.of("    a  " + "word ".repeat(20)).get(0)).startsWith("    a  word");
        assertThat(Wrapping.of("x".repeat(99) + "\uD83D\uDE00y"))
                .containsExactly("x".repeat(99) + "\uD83D\uDE00", "  y");
    }

    @Test
    void textWithLineBreaksOrWithoutSpacesIsWrapped() {
        assertThat(Wrapping.of("a\n\tb")).containsExactly("a b");
        assertThat(Wrapping.of("x".repeat(150))).containsExactly("x".repeat(100), "  " + "x".repeat(50));
    }

    private static RunResult run(String yaml) {
        return Runner.run(Scenario.fromYaml(yaml), 1);
    }

    /** Returns the summary on a terminal, after checking its size. */
    private static String summary(RunResult result) {
        List<String> lines = new SummaryText(
                        new RunSummary(null, result, RunDetails.NONE)
                                .alone(Thresholds.none())
                                .summary(),
                        Summary.Layout.TERMINAL)
                .lines("--verbose");

        assertThat(lines).hasSizeLessThanOrEqualTo(28).allMatch(line -> line.length() <= 100 && !line.contains("\n"));
        String text = String.join("\n", lines);
        result.checks().stream()
                .filter(check -> result.held() && check.kind() != CheckResult.Kind.NOT_ENABLED)
                .forEach(check -> assertThat(text).contains(check.name()));
        return text;
    }
}
