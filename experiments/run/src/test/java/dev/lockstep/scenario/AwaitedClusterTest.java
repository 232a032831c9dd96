package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.metric.MetricValues;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A load without a start waits for the cluster. Here the first election ends between 4.0 and 4.1 s. */
class AwaitedClusterTest {

    private static final String SLOW_ELECTION = """
            protocol: raft
            nodes: 1
            clients: 4
            options: {electionTimeoutMin: 4s, electionTimeoutMax: 4100ms}
            costs: {apply: 4ms}
            workload: {openLoop: {rate: 200, arrivals: CONSTANT, operations: {readShare: 0}}}
            duration: 12s
            """;

    private static Scenario scenario(String... changes) {
        return ScenarioTree.parse(FastCluster.yaml(SLOW_ELECTION))
                .with(List.of(changes))
                .bind();
    }

    private static RunResult run(String... changes) {
        return Runner.run(scenario(changes), 1);
    }

    private static double metric(RunResult result, String name) {
        return MetricValues.of(result).get(name).doubleValue();
    }

    @Test
    void noBacklogFormsAndTheStartUpIsNoted() {
        RunResult result = run();

        assertThat(metric(result, "latencyMaxMillis")).isLessThan(10);
        assertThat(metric(result, "operationsPerSecond")).isCloseTo(200, withinPercentage(1));
        assertThat(result.wholeRunOperationsPerSecond()).isCloseTo(200, withinPercentage(1));
        assertThat(metric(result, "downtimeSeconds")).isZero();
        assertThat(result.caveats()).extracting(RunNote::kind).containsExactly(RunNote.Kind.LONG_STARTUP);
    }

    @ParameterizedTest
    @ValueSource(strings = {"workload.openLoop.start=1s", "window.from=1s"})
    void anExplicitStartOrWindowDoesNotWait(String change) {
        assertThat(run(change).operations().invoked()).isEqualTo(11 * 200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "duration=4s",
                "duration=4s; workload={closedLoop: {outstanding: 50}}",
                "duration=4s; workload={phases: [closedLoop: {stop: 3500ms}]}"
            })
    void aClusterThatDoesNotServeGetsOneRequestEachSecond(String changes) {
        assertThat(run(changes.split("; ")).operations().invoked()).isEqualTo(3);
    }

    /** Returns a trace with a put every 5 ms. */
    private static String trace(int rows) {
        return IntStream.range(0, rows)
                .mapToObj(row -> row * 5 + ",put\\n")
                .collect(Collectors.joining("", "workload={trace: {csv: \"at_ms,kind\\n", "\"}}"));
    }

    @ParameterizedTest
    @CsvSource({"1000, 1", "100, 1", "1000, 2"})
    void aTraceIsDelayedAndKeepsItsRowsAndItsRate(int rows, int groups) {
        RunResult result = run(trace(rows), "groups=" + groups, "nodes=" + groups);

        assertThat(result.operations().invoked()).isEqualTo(rows);
        assertThat(result.window().wholeRun()).isFalse();
        assertThat(metric(result, "latencyMaxMillis")).isLessThan(10);
        assertThat(metric(result, "operationsPerSecond")).isCloseTo(200, withinPercentage(2));
        assertThat(metric(result, "messagesPerOperation")).isPositive();
        assertThat(result.caveats()).extracting(RunNote::kind).containsExactly(RunNote.Kind.LONG_STARTUP);
    }

    @Test
    void rowsThatTheWaitMovesPastTheEndAreCounted() {
        RunResult result = run(trace(2_000));

        assertThat(result.caveats())
                .contains(new RunNote(
                        RunNote.Kind.TRACE_CUT,
                        "",
                        2_000.0 - result.operations().invoked()));
    }

    @Test
    void aTraceWithAStartIsNotDelayed() {
        assertThat(run(trace(2_000), "workload.trace.start=1s").operations().invoked())
                .isEqualTo(2_000);
    }

    @Test
    void theStartUpExpiresNoLeaseUnlessTheRenewalsHaveAStart() {
        String renewals = "workload={renewals: {period: 1s, deadline: 2s}}";

        assertThat(metric(run(renewals), "longestRenewalSeconds")).isBetween(0.004, 0.5);
        assertThat(metric(run(renewals), "leaseExpiries")).isZero();
        assertThat(metric(run(renewals, "workload.renewals.start=1s"), "leaseExpiries"))
                .isEqualTo(4);
    }

    @Test
    void renewalsThatWaitStillExpireIfAFaultProlongsTheStartUp() {
        RunResult result =
                run("workload={renewals: {period: 1s, deadline: 2s}}", "faults=[{crash: {at: 2s, nodes: 0}}]");

        assertThat(metric(result, "leaseExpiries")).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"CLIENT", "KEY"})
    void eachGroupWaitsForItselfAndAClosedLoopThenHasAllItsSlots(String routing) {
        String[] groups = {"nodes=2", "groups=2", "routing=" + routing, "workload={closedLoop: {outstanding: 3}}"};

        assertThat(run(groups).operations().pending()).isEqualTo(4 * 3);
        assertThat(Runner.run(
                                scenario(groups).toBuilder()
                                        .duration(Duration.ofSeconds(4))
                                        .build(),
                                1)
                        .operations()
                        .invoked())
                .isEqualTo(2 * 3);
    }

    @Test
    void aFaultStartsTheLoadWhenTheFirstRequestMissesItsDeadline() {
        RunResult result = run("faults=[degrade: {at: 0s, delay: 1ms}]");

        assertThat(result.window().fromSeconds()).isEqualTo(2);
        assertThat(result.operations().invoked()).isEqualTo(1 + 10 * 200);
        assertThat(result.caveats()).extracting(RunNote::kind).contains(RunNote.Kind.STARTUP_IN_WINDOW);
    }

    @Test
    void aTriggerStartsTheLoadOnlyWhenItFires() {
        String trigger = "faults=[trigger: {when: SEND, type: %s, inject: [pause: {node: self, lasts: 10s}]}]";

        assertThat(run(trigger.formatted("Answer"), "duration=4s").operations().invoked())
                .isEqualTo(3);
        assertThat(run(trigger.formatted("NotLeader"), "duration=4s")
                        .operations()
                        .invoked())
                .isEqualTo(1 + 2 * 200);
    }

    @Test
    void theWindowOpensAfterTheFirstResponsesOfASlowNetwork() {
        RunResult result = Runner.run(Scenario.fromYaml("""
                protocol: echo
                nodes: 1
                network: {latency: 800ms, congestionControl: NONE}
                workload: {openLoop: {rate: 100, arrivals: CONSTANT}}
                duration: 8s
                """), 1);

        assertThat(metric(result, "operationsPerSecond")).isCloseTo(100, withinPercentage(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{openLoop: {rate: 50}}", "{closedLoop: {outstanding: 2}}"})
    void aClusterThatNeverServesFailsProgress(String workload) {
        RunResult result = Runner.run(
                Scenario.fromYaml("{protocol: neglectful, options: {victims: ALL}, workload: " + workload + "}"), 1);

        assertThat(result.violations()).extracting(Violation::invariant).containsExactly("progress");
    }

    @Test
    void aLostFirstRequestDelaysTheLoadByOneSecond() {
        RunResult result = Runner.run(Scenario.fromYaml("""
                protocol: neglectful
                options: {victims: ALL, until: 1500ms}
                workload: {openLoop: {rate: 10, arrivals: CONSTANT}}
                duration: 4s
                """), 1);

        assertThat(result.operations().succeeded()).isEqualTo(20);
    }

    @Test
    void theFirstStepOfStairsHasItsOfferedLoad() {
        RunResult result = run("workload.openLoop.rate={stairs: {from: 100, step: 50, steps: 1, every: 6s}}");

        assertThat(result.loadSteps().get(0).askedPerSecond()).isCloseTo(100, withinPercentage(3));
    }

    @Test
    void anOmittedStartDiffersFromOneSecondInYamlAndJava() {
        Scenario omitted = scenario();

        assertThat(Scenario.fromYaml(omitted.toYaml())).isEqualTo(omitted);
        assertThat(omitted.workload().start()).isEqualTo(Duration.ofSeconds(1));
        assertThat(scenario("workload.openLoop.start=1s")).isNotEqualTo(omitted);
        assertThat(scenario("workload.openLoop.start=4s", "workload.openLoop.start=auto"))
                .isEqualTo(omitted);
        assertThat(Workloads.closedLoop(2).until(Duration.ofSeconds(9)).awaitsCluster())
                .isTrue();
        assertThat(Workloads.openLoop(2).startingAt(Duration.ofSeconds(1)).awaitsCluster())
                .isFalse();
    }

    @Test
    void steadyLatencyOmitsTheBacklogOfAnEarlyStart() {
        RunResult result = run("workload.openLoop.start=3s", "duration=20s");

        assertThat(metric(result, "latencyP99Millis")).isGreaterThan(100);
        assertThat(metric(result, "steadyLatencyP90Millis")).isLessThan(10);
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "5s"})
    void steadyLatencyKeepsALaterSlowPeriod(String start) {
        Map<String, Number> metrics = MetricValues.of(run(
                "workload.openLoop.start=" + start,
                "duration=30s",
                "overrides=[{nodes: [0], live: true, from: 8s, options: {replication: {batchDelay: 100ms}}},"
                        + " {nodes: [0], live: true, from: 10s, options: {replication: {batchDelay: 0s}}}]"));

        assertThat(metrics.get("latencyP99Millis").doubleValue()).isGreaterThan(50);
        assertThat(metrics).containsEntry("steadyLatencyP99Millis", metrics.get("latencyP99Millis"));
    }
}
