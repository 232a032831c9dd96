package dev.lockstep.measure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.random.Mix;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LatencyCountsTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 99, 100, 200, 1_000, 1_001, 2_500, 7_000})
    void figuresAreThoseOfOneHistogramHoweverLatenciesWereKept(int count) {
        Histogram plain = new Histogram(3);
        LatencyCounts first = new LatencyCounts();
        LatencyCounts second = new LatencyCounts();
        for (int i = 0; i < count; i++) {
            long nanos = Mix.mix64(i + 1) >>> (28 + i % 30);
            plain.recordValue(nanos);
            (i % 3 == 0 ? second : first).add(nanos);
            if (i % 700 == 0) {
                first.pack();
            }
        }
        second.addTo(first);

        assertThat(first.summary(0))
                .isEqualTo(new LatencyInterval(
                        count,
                        plain.getValueAtPercentile(50) / 1e6,
                        plain.getValueAtPercentile(99) / 1e6,
                        plain.getMaxValue() / 1e6,
                        0));
        assertThat(LatencySummary.of(plain).meanMillis()).isEqualTo(plain.getMean() / 1e6);
        assertThat(LatencySummary.of(plain).deviationMillis()).isEqualTo(plain.getStdDeviation() / 1e6);
    }
}
