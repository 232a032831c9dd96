package dev.lockstep.metric;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.Protocols;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricLabelTest {

    @ParameterizedTest
    @CsvSource({
        "latencyP99Millis, p99 latency (ms)",
        "latency.p99.9, p99.9 latency (ms)",
        "throughput, throughput (op/s)",
        "bytesPerOperation, bytes per operation",
        "downtimeSecondsP95, p95 downtime (s)",
        "availability, availability (fraction)",
        "failoverSecondsMax, max failover time (s)",
        "staleReadShare, stale reads (fraction)",
        "millisToStableLeader, time to stable leader (ms)",
        "catchUpRounds, catch-up rounds",
        "wholeRun.operationsPerSecond, 'throughput, whole run (op/s)'",
        "heapLateMebibytes, heap late (MiB)",
        "lostWALRecords, lost WAL records",
        "nodes4.latencyP50Millis, 'p50 latency, 4 nodes (ms)'",
        "nodes7.peakOperationsPerSecond, 'peak throughput, 7 nodes (op/s)'",
        "read_repairs, read repairs",
        "größeMax, max größe",
        "_, _"
    })
    void aLabelIsDerivedFromTheNameAndTheUnit(String name, String title) {
        assertThat(MetricLabel.of(MetricRegistry.common(), name).title()).isEqualTo(title);
    }

    @Test
    void theRegisteredUnitIsShownIfTheNameHasNone() {
        assertThat(MetricLabel.of(Metric.seconds("failover", "")).title()).isEqualTo("failover (s)");
        assertThat(MetricLabel.of(Metric.of("logSize", Metric.Unit.BYTES, "")).title())
                .isEqualTo("log size (bytes)");
        assertThat(MetricLabel.of(Metric.of("capacity", Metric.Unit.PER_SECOND, ""))
                        .title())
                .isEqualTo("capacity (op/s)");
    }

    @Test
    void aMetricThatWouldShareALabelKeepsItsName() {
        MetricRegistry registry = MetricRegistry.common().withReported(List.of("p99LatencyMillis"));
        assertThat(MetricLabel.of(registry, "p99LatencyMillis").title()).isEqualTo("p99LatencyMillis (ms)");
        assertThat(MetricLabel.of(registry, "latencyP99Millis").title()).isEqualTo("p99 latency (ms)");
    }

    @Test
    void builtInMetricsHaveDistinctLabelsAndEveryIrregularLabelHasAMetric() {
        MetricRegistry all =
                Protocols.all().stream().map(MetricRegistry::of).reduce(MetricRegistry.common(), MetricRegistry::and);
        assertThat(all.all().stream().map(MetricLabel::of)).doesNotHaveDuplicates();
        assertThat(all.names()).containsAll(MetricLabel.IRREGULAR.keySet());
    }
}
