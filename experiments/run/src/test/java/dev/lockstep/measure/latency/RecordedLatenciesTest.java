package dev.lockstep.measure.latency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.random.Mix;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordedLatenciesTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 100, 1_000, 10_000, 12_345})
    void haveTheFiguresOfTheirHistogram(int count) {
        Histogram histogram = new Histogram(LatencyHistogram.DIGITS);
        for (int i = 0; i < count; i++) {
            histogram.recordValue(Mix.key(count, i, 0, 0, 0) >>> (20 + i % 44));
        }

        RecordedLatencies recorded = new RecordedLatencies(histogram);

        assertThat(recorded.meanOf(nanos -> nanos)).isEqualTo(histogram.getMean());
        for (double percent : new double[] {0.1, 50, 75, 90, 95, 99, 99.9, 99.99, 100}) {
            assertThat(recorded.percentileNanos(percent)).isEqualTo(histogram.getValueAtPercentile(percent));
        }
    }
}
