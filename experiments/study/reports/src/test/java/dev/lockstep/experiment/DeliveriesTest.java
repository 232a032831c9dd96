package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.NodeLabel;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.SpreadMetrics;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.study.query.RequestRows;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The distribution of delivery times. */
class DeliveriesTest {
    private static final Metric TIME = RequestRows.DELIVERY;
    private static final String BROADCAST =
            "{protocol: broadcast, nodes: 20, duration: 20s, workload: {openLoop: {rate: 5}}, %s}";
    private static final NodeLabel SIDE = NodeLabel.of("side", at -> at.node() < 5 ? "isolated" : "rest");

    @ParameterizedTest
    @ValueSource(strings = {"broadcast", "gossipsub", "rumor", "anti-entropy"})
    void aQueryAgreesWithTheMetricsOfTheRun(String protocol) {
        Scenario scenario = Scenario.fromYaml(
                "{protocol: %s, nodes: 20, duration: 30s, workload: {openLoop: {rate: 3}}}".formatted(protocol));
        RunResult run = Runner.run(scenario, 1);
        double median = run.value(SpreadMetrics.DELIVERY_P50).orElseThrow();
        Query query = Query.of(scenario, run);

        assertThat(query.table(SpreadMetrics.DELIVERY_P50).column(SpreadMetrics.DELIVERY_P50)[0])
                .isCloseTo(median, withinPercentage(0.5));
        assertThat(query.deliveries().quantile(0.5).column(TIME)[0]).isCloseTo(median, withinPercentage(10));
    }

    @Test
    void nodesThatWereNeverReachedCountInTheirGroup() {
        Query query = Query.of(Scenario.fromYaml(BROADCAST.formatted("faults: [{isolate: {node: [0], at: 0s}}]")), 1);
        DataTable all = query.deliveries();
        DataTable byNode = query.byNode().deliveries();
        DataTable bySide = query.by(SIDE).deliveries();

        assertThat(DoubleStream.of(byNode.where("node", 0).column(TIME)).boxed())
                .isNotEmpty()
                .containsOnly(Double.POSITIVE_INFINITY);
        assertThat(all.quantile(0.99).column(TIME)[0]).isInfinite();
        assertThat(all.quantile(0.5).column(TIME)[0]).isFinite();
        assertThat(bySide.column(TIME)).isEqualTo(all.column(TIME));
        assertThat(query.by(SIDE)
                        .table(SpreadMetrics.DELIVERY_P99)
                        .where("side", "isolated")
                        .column(SpreadMetrics.DELIVERY_P99)[0])
                .isInfinite();
    }

    @Test
    void anyPercentileIsAMetric() {
        Metric p80 = Metrics.of("broadcast", "delivery.p80");
        ExperimentResult result = Experiment.of(Scenario.fromYaml(BROADCAST.formatted("name: b")))
                .measure(p80)
                .threshold("delivery.p80<10s")
                .seeds(1, 1)
                .run()
                .assertPassed();

        assertThat(p80.name()).isEqualTo("deliveryP80Seconds");
        assertThat(result.estimate(p80).mean())
                .isCloseTo(result.query().deliveries().quantile(0.8).column(TIME)[0], withinPercentage(2));
        assertThat(Metrics.of("broadcast", "delivery.p99").name()).isEqualTo(SpreadMetrics.DELIVERY_P99.name());
    }

    @Test
    void aProtocolWithoutItemsAndASplitByKindAreRejected() {
        assertThatThrownBy(Query.of(Scenario.fromYaml("protocol: raft"), 1)::deliveries)
                .hasMessageContaining("latencies()");
        assertThatThrownBy(Query.of(Scenario.fromYaml("protocol: rumor"), 1).byKind()::deliveries)
                .hasMessageContaining("no kinds");
    }
}
