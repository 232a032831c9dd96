package dev.lockstep.threshold;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceSample;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ResourceWindowsTest {
    private static final long SECOND = 1_000_000_000;

    /** Returns the monitor of windows of 3 s after the given seconds, of which NaN has no value. */
    private static WindowMonitor monitor(double... pausedMillis) {
        Threshold threshold = Threshold.parse(
                "threshold",
                "resources.paused_ms_per_second<10 over 3s",
                MetricRegistry.common().with(ResourceMetrics.REGISTERED));
        WindowMonitor monitor = new WindowMonitor(threshold.window().orElseThrow(), alert -> {});
        ResourceWindows windows = new ResourceWindows(monitor, ResourceFigure.PAUSED);
        for (int second = 0; second < pausedMillis.length; second++) {
            double value = pausedMillis[second];
            windows.sampled(
                    (5 + second) * SECOND,
                    new ResourceSample(
                            (6 + second) * SECOND,
                            Double.isNaN(value) ? Map.of() : Map.of(ResourceFigure.PAUSED, value)));
        }
        windows.end();
        return monitor;
    }

    @Test
    void aWindowHasTheMeanOfItsSeconds() {
        WindowMonitor monitor = monitor(0, 27, 0, 0, 60, 0, 0, 0, 0);

        assertThat(monitor.worst()).hasValue(20);
        assertThat(monitor.breaches("run"))
                .singleElement()
                .extracting(Breach::interval)
                .isEqualTo("8s to 11s");
    }

    @Test
    void theRemainderIsEvaluatedAtTheFullLength() {
        assertThat(monitor(0, 0, 0, 60).worst()).hasValue(20);
    }

    @Test
    void aRunWithoutACompleteWindowOrAValueHasNoWorstValue() {
        assertThat(monitor(0, 0).worst()).isEmpty();
        assertThat(monitor(Double.NaN, Double.NaN, Double.NaN).worst()).isEmpty();
    }
}
