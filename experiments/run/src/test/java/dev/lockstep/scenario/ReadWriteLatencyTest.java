package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.measure.KindLatency;
import dev.lockstep.measure.latency.Access;
import dev.lockstep.measure.latency.LatencyStatistic;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.metric.Metrics;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReadWriteLatencyTest {

    private static RunResult run(String fields, double readShare) {
        return Runner.run(
                Scenario.fromYaml("{clients: 2, duration: 7s, workload: {openLoop: {rate: 50, operations: {readShare: "
                        + readShare + "}}}, " + fields + "}"),
                1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"protocol: raft", "protocol: pbft", "protocol: gossip", "protocol: raft, nodes: 6, groups: 2"})
    void readsAndWritesHaveThePercentilesOfTheirKinds(String cluster) {
        RunResult result = run(cluster, 0.5);

        assertThat(result.window().requests().operationsByKind())
                .extracting(KindLatency::kind)
                .containsExactly("get", "put");
        assertThat(result.window().requests().operationsByKind())
                .extracting(kind -> kind.latency().p99Millis())
                .containsExactly(
                        Metrics.value(result, Metrics.READ_LATENCY_P99).orElseThrow(),
                        Metrics.value(result, Metrics.WRITE_LATENCY_P99).orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults: []",
                "faults: [{crash: {node: 0, at: 4s}}, {crash: {node: 1, at: 4s}}]",
                "faults: [{crash: {node: 0, at: 0s}}, {crash: {node: 1, at: 0s}}]",
                "window: {from: 3s, until: 5s}"
            })
    void withoutReadsTheLatencyOfWritesIsThatOfAllRequests(String fields) {
        Map<String, Number> values = MetricValues.of(run("protocol: raft, nodes: 3, " + fields, 0));

        for (LatencyStatistic statistic : LatencyStatistic.values()) {
            assertThat(values)
                    .containsEntry(Access.WRITE.metric(statistic), values.get(statistic.metric()))
                    .doesNotContainKey(Access.READ.metric(statistic));
        }
    }
}
