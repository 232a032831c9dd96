package dev.lockstep.study.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.metric.MetricRecorder;
import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.Request;
import dev.lockstep.metric.Signal;
import dev.lockstep.metric.Split;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrafficCacheTest {
    private static final Scenario SCENARIO =
            Scenario.fromYaml("{protocol: raft, nodes: 9, duration: 4s, workload: {rate: 50, readShare: 0}}");

    /** Depends on every component of a request. */
    private static final Metric REQUESTS = Signal.of(
                    Request.class, (request, at) -> request.toString().hashCode() + at.seconds() + at.node())
            .sum("wholeRun.requests");

    private int simulations;

    private Map<String, Number> record(TrafficCache cache, Scenario scenario, long seed, Metric metric) {
        MetricRecorder recorder = new MetricRecorder(Split.NONE, List.of(metric));
        cache.record(scenario, seed, recorder, cache.bytesForEach(1), recorders -> {
            simulations++;
            Run run = Runner.prepare(scenario, seed);
            recorders.forEach(run::record);
            return run.execute(ProgressListener.NONE);
        });
        return recorder.values();
    }

    private Map<String, Number> record(TrafficCache cache, Metric metric) {
        return record(cache, SCENARIO, 1, metric);
    }

    @ParameterizedTest
    @CsvSource({"1000000, 1", "70000, 2", "36000, 4", "0, 4"})
    void theLimitDropsMessagesBeforeRequestsAndChangesNoValue(long maxBytes, int expected) {
        List<Metric> metrics = List.of(Metrics.THROUGHPUT, REQUESTS, Metrics.BYTES, Metrics.LATENCY_P99);
        List<Map<String, Number>> simulated = metrics.stream()
                .map(metric -> record(new TrafficCache(0), metric))
                .toList();
        TrafficCache cache = new TrafficCache(maxBytes);
        simulations = 0;

        assertThat(metrics.stream().map(metric -> record(cache, metric)))
                .doesNotContain(Map.of())
                .isEqualTo(simulated);
        assertThat(simulations).isEqualTo(expected);
        assertThat(cache.bytesForEach(1)).isBetween(0L, maxBytes);
    }

    @Test
    void whatALogLacksIsSimulated() {
        TrafficCache cache = new TrafficCache();
        record(cache, Metrics.THROUGHPUT);

        assertThat(record(cache, Metrics.CPU_UTILIZATION)).hasSize(1);
        assertThat(record(cache, Signal.of(NodeLifecycle.Started.class).latest().sum("up")))
                .containsEntry("up", (double) SCENARIO.cluster().size());
        record(cache, SCENARIO, 2, Metrics.THROUGHPUT);
        record(cache, SCENARIO.toBuilder().nodes(3).build(), 1, Metrics.THROUGHPUT);
        assertThat(simulations).isEqualTo(5);
    }
}
