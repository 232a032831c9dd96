package dev.lockstep.study.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.metric.Metrics;
import dev.lockstep.report.ExperimentReport;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Summary;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.views.OutcomeJson;
import dev.lockstep.views.OutcomeText;
import dev.lockstep.views.SummaryText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class ExperimentTrialsTest {

    private static final Scenario ECHO = Scenario.fromYaml("{protocol: echo, duration: 2s}");

    @Test
    void trialsAddUp() {
        List<RunResult> results = run("{protocol: echo, duration: 2s}");
        JsonNode json = json(results);

        assertThat(json.path("trials").intValue(0)).isEqualTo(3);
        assertThat(json.path("seeds").asString("")).isEqualTo("4..6");
        assertThat(json.has("failedSeed")).isFalse();
        assertThat(json.at("/cells/0/measures/operationsSucceeded/runs").intValue(0))
                .isEqualTo(3);
        assertThat(json.at("/cells/0/measures/operationsSucceeded/mean").doubleValue(0))
                .isCloseTo(
                        results.stream()
                                .mapToLong(run -> run.operations().succeeded())
                                .average()
                                .orElseThrow(),
                        within(1e-9));
    }

    @Test
    void theFingerprintDependsOnEachTrialAndTheirOrder() {
        List<RunResult> results = run("{protocol: echo, duration: 2s}");
        String fingerprint = json(results).path("fingerprint").asString("");
        assertThat(fingerprint).matches("[0-9a-f]{16}");
        List<RunResult> swapped = List.of(results.get(1), results.get(0), results.get(2));
        assertThat(json(swapped).path("fingerprint").asString("")).isNotEqualTo(fingerprint);
        assertThat(json(results.subList(0, 2)).path("fingerprint").asString("")).isNotEqualTo(fingerprint);
    }

    @Test
    void anOwnMetricHasStatisticsOnlyIfEveryTrialHasAValue() {
        Map<String, double[]> measured =
                ImmutableMap.of("all", new double[] {1, 2, 3.5}, "some", new double[] {2, 2}, "none", new double[0]);

        List<String> lines = lines(outcome(ECHO, run("{protocol: echo}"), measured));

        assertThat(lines)
                .map(line -> line.strip().replaceAll(" +", " "))
                .contains(
                        "all 2.2 (0.0 to 5.3) 1 2 3.5", "some – (2 of 3 runs) – – –", "none – – – –", "99.9 3.497 – –")
                .endsWith("all checks held in all runs");
    }

    @Test
    void onlyTheStatisticsThatDependOnALowerBoundAreMarked() {
        String raft = "protocol: raft\nnodes: 4\nduration: 5s\nworkload: {openLoop: {rate: 100}}\n";
        Scenario healthy = Scenario.fromYaml(raft);
        List<RunResult> results = List.of(
                Runner.run(healthy, 1),
                Runner.run(Scenario.fromYaml(raft + "faults: [{crash: {node: [0, 1, 2], at: 2s}}]"), 2));

        assertThat(String.join("\n", lines(outcome(healthy, results, Map.of()))))
                .containsPattern("p99 latency \\(ms\\) +above \\S+ +[\\d.]+ +above \\S+ +above")
                .containsPattern("latencyP99Millis +above");
    }

    @Test
    void theSummaryIsATableOfTheHeadlineMetricsWithTheirMarks() {
        String yaml = "{protocol: raft, nodes: 3, clients: 1, duration: 6s, workload: {openLoop: {rate: 20}},"
                + " network: {topology: {regions: {names: [us-east-1, us-west-2, eu-west-1]}}}}";
        Scenario scenario = Scenario.fromYaml(yaml);
        List<RunResult> results = List.of(Runner.run(scenario, 1), Runner.run(scenario, 2));

        List<String> lines = new SummaryText(
                        outcome(scenario, results, Map.of()).summary(), Summary.Layout.TERMINAL)
                .lines("--verbose");

        assertThat(String.join("\n", lines))
                .contains("throughput (op/s)", "p99 latency (ms)", "* unreliable interval: the value depends on the")
                .doesNotContain("catch");
    }

    @Test
    void aFailedTrialIsNamedByItsSeed() {
        List<RunResult> results = run("{protocol: echo, duration: 2s, options: {breakAfter: 5}}");
        List<String> lines = print(results.subList(0, 1));
        assertThat(lines).anySatisfy(line -> assertThat(line).startsWith("seed 4: violation of answer-limit at event"));
        assertThat(lines.getLast()).startsWith("A CHECK FAILED");
    }

    @Test
    void twentyFailedTrialsAreListedWithTheViolationThatFollowsThem() {
        Scenario throwing = Scenario.fromYaml("{protocol: echo, duration: 2s, options: {throwAfter: 5}}");
        List<RunResult> results = new ArrayList<>(LongStream.rangeClosed(1, 23)
                .mapToObj(seed -> Runner.run(throwing, seed))
                .toList());
        results.add(Runner.run(Scenario.fromYaml("{protocol: echo, duration: 2s, options: {breakAfter: 5}}"), 24));
        RunLog log = new RunLog(List.of());
        Cell cell = Cell.of(0, Map.of(), throwing);
        results.forEach(result -> log.add(cell, cell, new SweepRun(0, cell, result, FaultPlan.NONE, null, 0), ""));

        Outcome outcome = ExperimentReport.outcome(
                throwing, new ExperimentTrials(throwing, Seeds.range(1, 24), results, Map.of(), Map.of()), log);

        JsonNode json = LockstepMapper.json().toTree(OutcomeJson.of(outcome));
        assertThat(json.path("failedTrials").intValue(0)).isEqualTo(24);
        assertThat(json.at("/violations/0/invariant").asString("")).isEqualTo("node-failed");
        assertThat(json.path("failed")).hasSize(20);
        assertThat(lines(outcome))
                .anyMatch(line -> line.startsWith("seed 1: violation of node-failed at event"))
                .anyMatch(line -> line.startsWith("seed 24: violation of answer-limit at event"))
                .contains("A CHECK FAILED in 24 of 24 runs", "and 4 more failed runs");
    }

    private static List<RunResult> run(String yaml) {
        Scenario scenario = Scenario.fromYaml(yaml).toBuilder()
                .duration(Duration.ofSeconds(2))
                .build();
        return LongStream.rangeClosed(4, 6)
                .mapToObj(seed -> Runner.run(scenario, seed))
                .toList();
    }

    private static Outcome outcome(Scenario scenario, List<RunResult> results, Map<String, double[]> own) {
        return new ExperimentTrials(scenario, Seeds.range(4, 6), results, own, Map.of()).alone(Thresholds.none());
    }

    private static List<String> lines(Outcome outcome) {
        return Summary.linesOf(out -> OutcomeText.print(outcome, out));
    }

    private static JsonNode json(List<RunResult> results) {
        return LockstepMapper.json().toTree(OutcomeJson.of(outcome(ECHO, results, Map.of())));
    }

    private static List<String> print(List<RunResult> results) {
        return lines(outcome(ECHO, results, Map.of()));
    }

    @Test
    void theSeedOfEachWorstValueIsNamed() {
        Scenario scenario =
                Scenario.fromYaml("{protocol: raft, nodes: 3, duration: 3s, workload: {openLoop: {rate: 50}}}");
        List<RunResult> results = LongStream.of(17, 5, 1234)
                .mapToObj(seed -> Runner.run(scenario, seed))
                .toList();
        RunResult slowest = Collections.max(
                results,
                Comparator.comparingDouble(run -> run.value(Metrics.LATENCY_P99).orElseThrow()));
        RunResult lowest = Collections.min(
                results,
                Comparator.comparingDouble(run -> run.value(Metrics.THROUGHPUT).orElseThrow()));

        List<String> lines = new SummaryText(
                        outcome(scenario, results, Map.of()).summary(), Summary.Layout.TERMINAL)
                .lines("--verbose");

        assertThat(lines)
                .anyMatch(line -> line.matches(" *p99 latency.* " + slowest.seed() + " *"))
                .anyMatch(line -> line.matches(" *throughput.* " + lowest.seed() + " *"))
                .anyMatch(line -> line.matches(" *availability.* 1 *"));
    }
}
