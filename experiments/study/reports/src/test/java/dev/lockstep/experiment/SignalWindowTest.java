package dev.lockstep.experiment;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.fault.FaultEvent;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.Request;
import dev.lockstep.metric.Sent;
import dev.lockstep.metric.Signal;
import dev.lockstep.metric.WindowMetrics;
import dev.lockstep.protocol.Metric;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every kind of signal covers the measurement window, unless its name says otherwise. */
class SignalWindowTest {
    private static final String RAFT = "protocol: raft, nodes: 3, duration: 6s, ";
    private static final Signal<Sent> BYTES = Signal.of(Sent.class, Sent::bytes);
    private static final Signal<NodeLifecycle.Started> UP =
            Signal.of(NodeLifecycle.Started.class).latest();
    private static final Metric[] EVERY_KIND = {
        BYTES.sum("sum"),
        BYTES.rate("rate"),
        BYTES.share("share", sent -> sent.bytes() > 100),
        BYTES.percentile("percentile", 80),
        BYTES.statistic("statistic", DoubleSummaryStatistics::getAverage),
        Signal.of(Sent.class, (_, at) -> at.seconds()).latest().sum("gauge")
    };

    private static Scenario scenario(String fields) {
        return Scenario.fromYaml("{" + fields + "}");
    }

    private static double[] row(Query query, Metric... metrics) {
        DataTable table = query.table(metrics);
        double[] row = new double[metrics.length];
        Arrays.setAll(row, column -> table.column(metrics[column])[0]);
        return row;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "workload: {rate: 50}",
                "workload: {openLoop: {rate: 50, stop: 4s}}",
                "workload: {rate: 50}, faults: [{crash: {node: follower, at: 1700ms}}]",
                "workload: {phases: [{openLoop: {rate: 50, stop: 3s}}, {openLoop: {rate: 50, start: 5s}}]}"
            })
    void aRateAgreesWithThroughputAndCostsOfItsRow(String fields) {
        Scenario scenario = scenario(RAFT + fields);
        RunResult result = Runner.run(scenario, 1);

        assertThat(row(Query.of(scenario, result), BYTES.rate("rate"))[0])
                .isCloseTo(
                        result.value(Metrics.THROUGHPUT).orElseThrow()
                                * result.value(Metrics.BYTES_PER_OPERATION).orElseThrow(),
                        withinPercentage(0.5));
    }

    @ParameterizedTest
    @ValueSource(strings = {RAFT + "workload: {rate: 50}", RAFT + "workload: {openLoop: {rate: 50, stop: 5500ms}}"})
    void everyKindEqualsThePeriodOfTheWindow(String fields) {
        Query query = Query.of(scenario(fields + ", window: {from: 3s, until: 5s}"), 1);

        assertThat(row(query, EVERY_KIND))
                .doesNotContain(Double.NaN)
                .containsExactly(row(query.between(ofSeconds(3), ofSeconds(5)), EVERY_KIND));
    }

    @ParameterizedTest
    @ValueSource(strings = {"protocol: raft, nodes: 3, clients: 0", "protocol: swim, nodes: 5, clients: 0"})
    void withoutRequestsEveryKindCoversTheRun(String fields) {
        Query query = Query.of(scenario(fields + ", duration: 4s"), 1);

        assertThat(row(query, EVERY_KIND))
                .doesNotContain(Double.NaN)
                .containsExactly(row(query.between(ofSeconds(0), ofSeconds(4)), EVERY_KIND));
    }

    @Test
    void thePrefixSelectsTheWholeRun() {
        Scenario scenario = scenario(
                RAFT + "workload: {openLoop: {rate: 50, stop: 4s}}, faults: [{crash: {node: follower, at: 5s}}]");
        RunResult result = Runner.run(scenario, 1);
        Signal<RaftEvent.LeaderElected> elected = Signal.of(RaftEvent.LeaderElected.class);
        int nodes = scenario.cluster().size();

        assertThat(row(
                        Query.of(scenario, result),
                        elected.sum("elected"),
                        elected.sum("wholeRun.elected"),
                        UP.sum("up"),
                        UP.sum("wholeRun.up"),
                        Signal.of(Request.class).sum("wholeRun.requests"),
                        BYTES.rate("wholeRun.rate")))
                .containsExactly(
                        0,
                        1,
                        nodes,
                        nodes - 1,
                        (double) result.operations().invoked(),
                        result.value(Metrics.BYTES).orElseThrow() / 6);
    }

    @Test
    void baselinesDoNotSkipASignalOfTheWholeRun() {
        assertThat(WindowMetrics.isOfWholeRun("wholeRun.elected")).isFalse();
        assertThat(WindowMetrics.isOfWholeRun("wholeRun.operationsPerSecond")).isTrue();
    }

    @Test
    void aFaultThatOpensTheWindowIsInIt() {
        Scenario scenario = scenario(
                "protocol: pbft, duration: 12s, workload: {rate: 20}," + " faults: [{crash: {node: 3, at: 1500ms}}]");

        assertThat(row(
                        Query.of(scenario, 1),
                        Signal.of(FaultEvent.Began.class).sum("began"),
                        Signal.of(NodeLifecycle.Crashed.class).sum("crashed")))
                .containsExactly(1, 1);
    }
}
