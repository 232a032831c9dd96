package dev.lockstep.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepSink;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class ServiceLevelTest {

    private static final String CRASH =
            "protocol: pbft, nodes: 4, duration: 9s, faults: [{crash: {node: leader, at: 2s}}], ";
    private static final String OPEN = "workload: {openLoop: {rate: 20}}";
    private static final String CLOSED = "workload: {closedLoop: {thinkTime: 100ms}}";
    private static final String TIMEOUTS = "options.viewChangeTimeout=2s,20s";

    private static Tuning minimize(String metric, String fields, String over, String... bounds) {
        ScenarioTree source = ScenarioTree.parse("{" + fields + "}");
        Scenario scenario = source.bind();
        TuningPlan plan = new TuningPlan(
                scenario,
                Goal.parse(metric, false, MetricRegistry.of(scenario)),
                List.of(bounds),
                List.of(Parameter.parse(over, source)),
                Seeds.range(1, 2),
                0.05,
                Duration.ofHours(1));
        return new Tuner(
                        plan,
                        ScenarioTree.asWritten(plan.scenario()),
                        1,
                        ProgressListener.NONE,
                        setting -> SweepSink.NONE)
                .sampling(0)
                .run();
    }

    private static void assertRejected(Tuning tuning) {
        assertThat(tuning.hasFound()).isFalse();
        assertThat(tuning.steps().get(0).reason()).startsWith("lowers availability");
    }

    private static List<ServiceLevel> runs(Double... availabilities) {
        return Stream.of(availabilities)
                .map(fraction -> new ServiceLevel(fraction, 1, Map.of()))
                .toList();
    }

    @Test
    void anOutageIsNoGainInLatencyOrCosts() {
        assertRejected(minimize("latency.p99", CRASH + OPEN, TIMEOUTS));
        assertRejected(minimize("messages", CRASH + OPEN, TIMEOUTS));
        assertRejected(minimize("latency.p50", CRASH + CLOSED, TIMEOUTS));
    }

    @Test
    void aStartUpThatTakesMostOfTheRunIsAnOutage() {
        assertRejected(minimize(
                "messages",
                "protocol: raft, duration: 9s, options: {electionTimeoutMax: 7s}, " + CLOSED,
                "options.electionTimeoutMin=1s,6500ms"));
    }

    @Test
    void aSearchLeavesACensoredStart() {
        Tuning tuning = minimize("latency.p99", CRASH + OPEN + ", options: {viewChangeTimeout: 20s}", TIMEOUTS);

        assertThat(tuning.setting().assignments()).containsExactly("options.viewChangeTimeout=2s");
        assertThat(Objects.requireNonNull(tuning.start()).isLowerBound()).isTrue();
    }

    @Test
    void onlyAThresholdLetsARumorReachFewerNodes() {
        String rumor =
                "protocol: rumor, nodes: 50, options: {k: 4}, workload: {openLoop: {rate: 2, stop: 5s}}, duration: 30s";
        Tuning tuning = minimize("messages", rumor, "options.k=1,4");

        assertThat(tuning.hasFound()).isFalse();
        assertThat(tuning.steps().get(0).reason()).startsWith("lowers deliveryRatio");
        assertThat(minimize("messages", rumor, "options.k=1,4", "deliveryRatio>50%")
                        .setting()
                        .assignments())
                .containsExactly("options.k=1");
    }

    @Test
    void aCountOfMissesMayNeitherRiseNorDisappear() {
        Metric misses = Metric.count("misses", "").asReach().lowerIsBetter();
        ServiceLevel none = new ServiceLevel(1, 1, Map.of(misses, 0.0));
        ServiceLevel one = new ServiceLevel(1, 1, Map.of(misses, 1.0));

        assertThat(misses.isReach()).isTrue();
        assertThat(ServiceLevel.loss(List.of(none, none), List.of(none, one)))
                .contains("raises misses from 0.00 to 0.50");
        assertThat(ServiceLevel.loss(List.of(one, one), List.of(none, none))).isEmpty();
        assertThat(ServiceLevel.loss(List.of(one), runs(1.0))).contains("leaves a run without misses");
        assertThat(ServiceLevel.loss(runs(1.0), List.of(one))).isEmpty();
        assertThat(one.isBelowAll(List.of(none, none))).isTrue();
    }

    @Test
    void noiseIsNoLossButAnOutageWithOneSeedIs() {
        assertThat(ServiceLevel.loss(runs(0.9, 0.9, 0.9), runs(0.92, 0.87, 0.89)))
                .isEmpty();
        assertThat(ServiceLevel.loss(runs(1.0, 1.0, 1.0), runs(1.0, 1.0, 0.4)))
                .contains("lowers availability from 100.0 % to 80.0 %");
    }
}
