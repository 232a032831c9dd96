package dev.lockstep.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.check.History;
import dev.lockstep.measure.HistoryRecorder;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.realtime.Threads;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.FaultImpact;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class AvailabilityOfRunsTest {

    private static final String WAN = "network={topology: {regions: {names: [us-east-1, eu-west-1, ap-northeast-1]}}}";

    /** From 400 operations per second across regions some client always waits, so the outages are the long gaps between responses in time. */
    @Test
    @Tag("slow")
    @Tag("full")
    void theMainJobAgreesWithItsOperationHistory() {
        HistoryRecorder recorder = new HistoryRecorder();
        Scenario scenario = ScenarioTree.of(new RaftAcrossRegions().scenario())
                .with(List.of("workload.openLoop.rate=" + SampleSize.either(400, 1_000)))
                .bind();
        RunResult result = Runner.prepare(scenario, 1, List.of(recorder)).execute(ProgressListener.NONE);
        double[] responses = recorder.history().entries().stream()
                .filter(entry -> entry.completion() == History.Completion.OK)
                .filter(entry -> entry.completedNanos() - entry.invokedNanos() <= 1_000_000_000)
                .mapToDouble(entry -> entry.completedNanos() / 1e9)
                .sorted()
                .toArray();
        List<Double> gaps = new ArrayList<>();
        for (int i = 1; i < responses.length; i++) {
            double gap = responses[i] - responses[i - 1];
            if (gap > 0.5) {
                FaultImpact impact = result.faultImpacts().get(gaps.size());
                double firstResponse =
                        responses[i] - result.faults().get(gaps.size()).fromSeconds();
                assertThat(impact.outageSeconds()).isCloseTo(gap, within(1e-6));
                assertThat(impact.recoverySeconds()).isBetween(firstResponse - 1e-6, firstResponse + 0.5);
                gaps.add(gap);
            }
        }
        assertThat(gaps).hasSize(2);
        double down = gaps.get(0) + gaps.get(1);
        assertThat(metric(result, "downtimeSeconds")).isCloseTo(down, within(1e-6));
        assertThat(metric(result, "longestDowntimeSeconds"))
                .isCloseTo(Math.max(gaps.get(0), gaps.get(1)), within(1e-6));
        assertThat(metric(result, "availability"))
                .isCloseTo(responses.length / (double) result.operations().invoked(), within(1e-4));
        assertThat(result.faultImpacts().get(2).outageSeconds()).isZero();
    }

    @Test
    void anIsolatedLeaderIsDownUntilItsSuccessorResponds() {
        RunResult result = run("faults=[isolate: {node: leader, at: 4s}]");
        FaultImpact impact = result.faultImpacts().get(0);
        assertThat(metric(result, "downtimeSeconds"))
                .isBetween(1.0, 2.2)
                .isCloseTo(impact.outageSeconds(), within(0.1));
        assertThat(impact.recoverySeconds()).isGreaterThanOrEqualTo(impact.outageSeconds());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodes=3",
                "workload={closedLoop: {thinkTime: 50ms}}",
                "protocol=pbft;nodes=4;options={}",
                "groups=3;nodes=9"
            })
    void aRunThatEndsWithoutAQuorumIsDownToItsEnd(String variant) {
        RunResult result = run(
                variant + ";faults=[crash: {node: 1, at: 7s}, crash: {node: 2, at: 7s}, crash: {node: 0, at: 11s}]");
        assertThat(metric(result, "downtimeSeconds")).isCloseTo(8, within(0.3));
        assertThat(metric(result, "worstClientAvailability")).isCloseTo(0.45, within(0.07));
        assertThat(metric(result, "availability")).isCloseTo(variant.startsWith("groups") ? 0.82 : 0.45, within(0.05));
        assertThat(metric(result, "longestUnservedSeconds")).isCloseTo(8, within(0.3));
        assertThat(MetricValues.of(result).get("outageMaxSeconds").doubleValue())
                .isCloseTo(8, within(0.3));
        // the last fault divides the interruption
        assertThat(result.faultImpacts())
                .allSatisfy(impact -> assertThat(impact.outageSeconds()).isCloseTo(4, within(0.3)))
                .allMatch(FaultImpact::outageOpen);
        assertThat(result.faultImpacts().get(0).throughputLost()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "clients=2;workload.openLoop.rate=1",
                WAN + ";workload.openLoop.rate=2",
                WAN + ";workload.openLoop.rate=500",
                WAN + ";workload={closedLoop: {outstanding: 40}}",
                WAN + ";protocol=pbft;nodes=4;options={}"
            })
    void idleTimeAndOrdinaryLatencyAreNoOutage(String variant) {
        RunResult result = run(variant + ";faults=[crash: {node: 2, at: 7s}]");
        assertThat(metric(result, "availability")).isEqualTo(1);
        assertThat(result.faultImpacts().get(0).outageSeconds()).isZero();
    }

    @Test
    void underLoadAShortOutageShowsAcrossRegions() {
        RunResult result = run(WAN + ";workload.openLoop.rate=300;faults=[pause: {node: 0, at: 7s, lasts: 400ms}]");
        assertThat(metric(result, "downtimeSeconds")).isBetween(0.3, 0.5);
    }

    @Test
    void aRetransmissionLongAfterAFaultIsNoOutageAndDelaysNoRecovery() {
        RunResult result = run("faults=[crash: {node: 2, at: 3s, lasts: 1s}];duration=60s;network.loss=0.005;clients=1;"
                + "workload.openLoop.rate=7;network.congestionControl=RENO");
        FaultImpact impact = result.faultImpacts().get(0);

        assertThat(impact.recoverySeconds()).isBetween(0.0, 5.0);
        assertThat(metric(result, "downtimeSeconds")).isZero();
        assertThat(metric(result, "longestUnservedSeconds")).isGreaterThan(metric(result, "outageThresholdSeconds"));
    }

    @Test
    void theDeadlineIsAnInput() {
        assertThat(metric(run(WAN + ";duration=3s"), "availability")).isEqualTo(1);
        assertThat(metric(run(WAN + ";duration=3s;deadline=20ms"), "availability"))
                .isZero();
    }

    @Test
    void withoutClientsTheDowntimeNamesGiveTheLeaderlessTime() {
        RunResult result = Runner.run(
                Scenario.fromYaml(
                        "{protocol: raft, nodes: 3, clients: 0, faults: [crash: {node: leader, at: 4s}], duration: 10s}"),
                1);
        assertThat(result.measures()).doesNotContainKey("availability");
        assertThat(metric(result, "downtimeSeconds")).isPositive().isEqualTo(metric(result, "leaderlessSeconds"));
    }

    @Test
    void realThreadsWithoutAQuorumAreUnavailable() {
        // the crash precedes the first request, which could otherwise succeed before a late crash
        Scenario scenario = Scenario.fromYaml(
                "{protocol: raft, nodes: 2, clients: 1, workload: {closedLoop: {start: 0s}}, faults: [crash: {node: 1, at: 0s}], duration: 500ms}");
        RealRun run = new RealRun(scenario, 1, Threads.perReplica(), Duration.ZERO);
        assertThat(run.execute(ProgressListener.NONE).measures()).containsEntry("availability", 0.0);
    }

    private static RunResult run(String assignments) {
        Scenario base = Scenario.fromYaml("""
                protocol: raft
                nodes: 3
                clients: 3
                options: {initialState: {term: 1, leader: 0}}
                workload: {openLoop: {rate: 50}}
                duration: 15s
                """);
        return Runner.run(
                ScenarioTree.of(base).with(List.of(assignments.split(";"))).bind(), 1);
    }

    private static double metric(RunResult result, String name) {
        return result.measures().getOrDefault(name, Double.NaN).doubleValue();
    }
}
