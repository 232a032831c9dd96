package dev.lockstep.threshold;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BoundTextTest {

    private static final MetricRegistry METRICS = MetricRegistry.ofReal(Scenario.fromYaml("{protocol: raft}"));

    private static double parse(String name, String bound) {
        return BoundText.parse("--threshold", bound, ThresholdMeasure.of("", name, METRICS), METRICS.require(name));
    }

    @ParameterizedTest
    @CsvSource({
        "resources.operation_replicas_allocated_bytes, 70kB, 70000",
        "resources.operation_replicas_allocated_bytes, 7e4, 70000",
        "bytes, 1.5 KiB, 1536",
        "stateGrowthBytesPerMinute, 2KiB, 2048",
        "resources.live_heap_max_mib, 1GiB, 1024",
        "resources.live_heap_max_mib, 64, 64",
        "resources.heap_trend_mib_per_minute, 512KiB, 0.5",
        "resources.operation_cpu_us, 1.5ms, 1500",
        "cpuMicrosPerOperation, 20us, 20",
        "resources.operation_cpu_us, 90, 90",
        "resources.paused_ms_per_second, 500us, 0.5"
    })
    void aBoundIsConvertedToTheUnitOfItsMetric(String name, String bound, double expected) {
        assertThat(parse(name, bound)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "bytes, 70KB, 70KiB",
        "bytes, 5ms, number of bytes",
        "resources.operation_cpu_us, 1kB, duration",
        "messages, 1kB, must be a number"
    })
    void aWrongUnitIsRejected(String name, String bound, String message) {
        assertThatThrownBy(() -> parse(name, bound))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining(message);
    }
}
