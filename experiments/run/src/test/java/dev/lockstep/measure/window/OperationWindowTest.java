package dev.lockstep.measure.window;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.measure.LatencySummary;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.protocol.Metric;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class OperationWindowTest {

    private static final LatencySummary NONE = LatencySummary.of(new Histogram(3));
    private static final LatencySummary SIX = new LatencySummary(6, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 0.5);

    @Test
    void namesAndAliasesAgreeWithTheRegistry() {
        for (String name : OperationWindow.names()) {
            Metric metric = MetricRegistry.common().require(name);
            assertThat(OperationWindow.requireMetric(name)).isEqualTo(metric.name());
            assertThat(OperationWindow.names()).containsAll(metric.aliases());
        }
    }

    @Test
    void latencyMetricsHaveTheValuesThatTheyHaveInARun() {
        OperationWindow window = new OperationWindow(0, 1, 6, 0, 0, 0, SIX);
        MetricValues.of(SIX)
                .forEach((name, value) -> assertThat(window.value(name)).hasValue(value.doubleValue()));
    }

    @Test
    void fractionsAreOfTheCompletedOperations() {
        OperationWindow window = new OperationWindow(1_000_000_000, 3_000_000_000L, 3, 1, 1, 8, SIX);
        assertThat(window.value("throughput")).hasValue(3);
        assertThat(window.value("succeeded")).hasValue(0.75);
        assertThat(window.value("failed")).hasValue(0.25);
        assertThat(window.value("pending")).hasValue(0.5);
        assertThat(window.value("operationsFailed")).hasValue(1);
    }

    @Test
    void anOutageHasZeroThroughputAndAnIdleWindowHasNone() {
        OperationWindow outage = new OperationWindow(0, 1_000, 0, 0, 0, 4, NONE);
        assertThat(outage.value("throughput")).hasValue(0);
        assertThat(outage.value("latency.p99")).isEmpty();
        assertThat(new OperationWindow(0, 1_000, 0, 0, 0, 0, NONE).value("throughput"))
                .isEmpty();
    }

    @Test
    void anUnknownNameGetsASuggestion() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> OperationWindow.requireMetric("thruput"))
                .withMessageContaining("did you mean throughput?");
    }
}
