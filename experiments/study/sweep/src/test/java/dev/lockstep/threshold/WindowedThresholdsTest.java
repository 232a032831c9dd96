package dev.lockstep.threshold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class WindowedThresholdsTest {

    private static final String P99 = "latency.p99<50ms over 2s";
    private static final String LOAD = "workload: {openLoop: {rate: 100, start: 1s}}\n";

    private final List<ThresholdAlert> alerts = new ArrayList<>();

    private static Scenario raft(String yaml) {
        return Scenario.fromYaml(
                "protocol: raft\nnodes: 3\noptions: {electionTimeoutMin: 150ms, electionTimeoutMax: 300ms, heartbeatInterval: 50ms}\n"
                        + yaml);
    }

    private static String outage(String window) {
        return "faults:\n- pause: {node: 0, W}\n- pause: {node: 1, W}\n- pause: {node: 2, W}\n".replace("W", window);
    }

    private static Thresholds parse(String... texts) {
        return Thresholds.parse(List.of(texts), MetricRegistry.common());
    }

    private Thresholds evaluate(Scenario scenario, String... texts) {
        Thresholds thresholds = parse(texts);
        Run run = Runner.prepare(scenario, 1);
        WindowWatch watch = thresholds.watch(run, alerts::add);
        thresholds.add(run.execute(ProgressListener.NONE), watch, "seed 1");
        return thresholds;
    }

    private static List<String> intervals(Thresholds thresholds) {
        return thresholds.windowed().get(0).breaches().stream()
                .map(Breach::interval)
                .toList();
    }

    @Test
    void anOutageIsOneBreachWithOneAlertAndOneRecovery() {
        Thresholds thresholds = evaluate(raft(LOAD + "duration: 13s\n" + outage("at: 3500ms, lasts: 4s")), P99);

        assertThat(thresholds.areKept()).isFalse();
        assertThat(intervals(thresholds)).containsExactly("3s to 9s");
        assertThat(thresholds.outcomes().get(0).text()).isEqualTo("CROSSED: no operation succeeded");
        assertThat(alerts)
                .extracting(ThresholdAlert::isCrossed, ThresholdAlert::seconds)
                .containsExactly(tuple(true, 5.0), tuple(false, 11.0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                P99,
                "throughput>=60 over 2s",
                "failed<1% over 2s",
                "succeeded>=99% over 2s",
                "operationsSucceeded>=120 over 2s"
            })
    void aStallInTheLastPartialWindowIsABreach(String threshold) {
        Thresholds thresholds =
                evaluate(raft(LOAD + "duration: 6500ms\n" + outage("at: 5100ms, lasts: 9s")), threshold);

        assertThat(intervals(thresholds)).containsExactly("5s to 6.5s");
    }

    @Test
    void aStalledClosedLoopAlertsBeforeItHasAnotherEvent() {
        Scenario scenario = raft("workload: {closedLoop: {thinkTime: 20ms, start: 1s}}\nduration: 9s\n"
                + outage("at: 2900ms, lasts: 9s"));
        Run run = Runner.prepare(scenario, 1);
        parse("latency.p50<50ms over 2s").watch(run, alerts::add);
        List<Integer> alertsAfterSixSeconds = new ArrayList<>();

        run.execute((nowNanos, endNanos, events) -> {
            if (nowNanos > 6e9) {
                alertsAfterSixSeconds.add(alerts.size());
            }
        });

        assertThat(alertsAfterSixSeconds).isNotEmpty().containsOnly(1);
    }

    @Test
    void timeWithoutLoadAndAShortRemainderRaiseNoAlarm() {
        Thresholds thresholds = evaluate(
                raft("workload: {openLoop: {rate: 100, start: 4500ms, stop: 10501ms}}\nduration: 20s"),
                P99,
                "throughput>=70 over 2s",
                "succeeded=100% over 2s",
                "operationsSucceeded>=250 over 4s");

        assertThat(thresholds.crossed()).isEmpty();
        assertThat(alerts).isEmpty();
    }

    @Test
    void sparseRequestsRaiseNoAlarmWhileTheyAreInFlight() {
        Scenario scenario = raft(
                "workload: {openLoop: {rate: 3, start: 2s}}\nnetwork: {topology: {mesh: {delay: 20ms}}}\nduration: 30s");

        assertThat(evaluate(scenario, "latency.max<1s over 100ms", "failed=0% over 100ms")
                        .crossed())
                .isEmpty();
    }

    @Test
    void aRequestThatCompletesAfterTheLoadHasStoppedCounts() {
        Scenario scenario = raft("workload: {openLoop: {rate: 100, start: 1s, stop: 5s}}\nduration: 9s\n"
                + outage("at: 4900ms, lasts: 1s"));

        assertThat(evaluate(scenario, "latency.max<500ms over 2s").areKept()).isFalse();
    }

    @Test
    void aWindowLongerThanTheLoadIsNotMet() {
        assertThat(evaluate(raft(LOAD + "duration: 3s"), "latency.p99<1s over 1h")
                        .outcomes()
                        .get(0)
                        .text())
                .isEqualTo("CROSSED: no complete window, the measured load lasted 2s");
    }

    @Test
    void aRunWithoutClientsIsNotMet() {
        assertThat(evaluate(raft("clients: 0\nduration: 5s"), P99).areKept()).isFalse();
    }

    @Test
    void aFlappingThresholdHasBoundedAlertsAndCountsEveryBreach() {
        Thresholds thresholds =
                evaluate(raft(LOAD + "duration: 60s"), "latency.p50<" + medianMillis() + "ms over 100ms");

        assertThat(alerts).hasSize(11).last().matches(alert -> alert.isLast() && alert.isCrossed());
        assertThat(thresholds.windowed().get(0).breaches()).hasSize(100);
        assertThat(thresholds.windowed().get(0).breachCount()).isGreaterThan(100);
    }

    private static double medianMillis() {
        return Runner.run(raft(LOAD + "duration: 10s"), 1).wholeRunLatency().p50Millis();
    }

    @Test
    void aResultWithItsScenarioHasTheSameBreachesAndFingerprintAsAWatchedRun() {
        Scenario scenario = raft(LOAD + "duration: 7s\n" + outage("at: 3500ms, lasts: 300ms"));
        RunResult unwatched = Runner.run(scenario, 1);
        Thresholds repeated = parse(P99);

        repeated.addSimulated(scenario, unwatched, Map.of(), "seed 1");

        assertThat(repeated.windowed()).isEqualTo(evaluate(scenario, P99).windowed());
        assertThat(repeated.excess(unwatched)).isPositive();
        assertThatThrownBy(() -> parse(P99).add(unwatched, "")).hasMessageContaining("Thresholds.watch");
        assertThatThrownBy(() -> parse(P99).addSimulated(raft(LOAD + "duration: 2s"), unwatched, Map.of(), ""))
                .hasMessageContaining("does not reproduce");
    }

    @Test
    void aRepeatedRunDoesNotRepeatItsAlerts() {
        Scenario scenario = raft(LOAD + "duration: 9s\n" + outage("at: 3500ms, lasts: 300ms"));
        WindowMonitor monitor = new WindowMonitor(
                Threshold.parse("", P99, MetricRegistry.common()).window().orElseThrow(), alerts::add);

        for (int attempt = 0; attempt < 2; attempt++) {
            Run run = Runner.prepare(scenario, 1);
            run.listenToWindows(monitor);
            run.execute(ProgressListener.NONE);
        }

        assertThat(alerts).hasSize(2);
        assertThat(monitor.breachCount()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "latency.p99<50ms over, must be a duration",
        "latency.p99<50ms over 5, must be a duration",
        "latency.p99<50ms over 0s, at least 100ms",
        "steady.p99<50ms over 5s, is not measured in windows"
    })
    void anInvalidWindowIsRejected(String threshold, String message) {
        assertThatThrownBy(() -> parse(threshold))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining(threshold)
                .hasMessageContaining(message);
    }
}
