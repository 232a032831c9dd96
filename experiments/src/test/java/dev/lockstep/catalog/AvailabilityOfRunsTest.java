package dev.lockstep.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.check.History;
import dev.lockstep.measure.linearizability.HistoryRecorder;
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
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class AvailabilityOfRunsTest {

    private static final String WAN = "network={topology: {regions: {names: [us-east-1, eu-west-1, ap-northeast-1]}}}";

    /** From 400 operations per second across regions some client always waits, so the interruptions are gaps between responses within the limit. */
    @Test
    @Tag("slow")
    @Tag("full")
    void theMainJobAgreesWithItsOperationHistory() {
        HistoryRecorder recorder = new HistoryRecorder();
        Scenario scenario = ScenarioTree.of(new RaftAcrossRegions().scenario())
                .with(List.of("workload.openLoop.rate=" + SampleSize.either(400, 1_000)))
                .bind();
        RunResult result = Runner.prepare(scenario, 1, List.of(recorder)).execute(ProgressListener.NONE);
        double limit = Math.max(1, 2 * metric(result, "outageThresholdSeconds"));
        double[] responses = responses(recorder, 0, limit);
        DoubleSummaryStatistics all = new DoubleSummaryStatistics();
        for (int fault = 0; fault < 2; fault++) {
            double from = result.faults().get(fault).fromSeconds();
            DoubleSummaryStatistics gaps = new DoubleSummaryStatistics();
            double endOfLongest = 0;
            // the leader changes, so the threshold is 50 ms until a request succeeds that was sent after the fault
            double until = responses(recorder, Math.round(from * 1e9), limit)[0];
            for (int i = 1; responses[i] <= until; i++) {
                double gap = responses[i] - responses[i - 1];
                if (responses[i] > from && gap > 0.05) {
                    endOfLongest = gap > gaps.getMax() ? responses[i] - from : endOfLongest;
                    gaps.accept(gap);
                }
            }
            FaultImpact impact = result.faultImpacts().get(fault);
            assertThat(impact.outageSeconds()).isGreaterThan(0.5).isCloseTo(gaps.getMax(), within(1e-6));
            assertThat(impact.recoverySeconds()).isBetween(endOfLongest - 1e-6, endOfLongest + 0.5);
            all.combine(gaps);
        }

        assertThat(IntStream.range(1, responses.length).filter(i -> responses[i] - responses[i - 1] > 0.5))
                .hasSize(2);
        assertThat(metric(result, "downtimeSeconds")).isCloseTo(all.getSum(), within(1e-6));
        assertThat(metric(result, "longestDowntimeSeconds")).isCloseTo(all.getMax(), within(1e-6));
        assertThat(metric(result, "availability"))
                .isCloseTo(
                        responses(recorder, 0, 1).length
                                / (double) result.operations().invoked(),
                        within(1e-4));
        assertThat(result.faultImpacts().get(2).outageSeconds()).isZero();
    }

    private static double[] responses(HistoryRecorder recorder, long invokedFromNanos, double maxSeconds) {
        return recorder.history().entries().stream()
                .filter(entry -> entry.completion() == History.Completion.OK)
                .filter(entry -> entry.completedNanos() - entry.invokedNanos() <= maxSeconds * 1e9)
                .filter(entry -> entry.invokedNanos() >= invokedFromNanos)
                .mapToDouble(entry -> entry.completedNanos() / 1e9)
                .sorted()
                .toArray();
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
        double served = 1 - 8 / (15 - Objects.requireNonNull(result.window()).fromSeconds());
        assertThat(metric(result, "worstClientAvailability")).isCloseTo(served, within(0.07));
        assertThat(metric(result, "availability"))
                .isCloseTo(variant.startsWith("groups") ? (2 + served) / 3 : served, within(0.05));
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
