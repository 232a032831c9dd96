package dev.lockstep.measure.latency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.random.Mix;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LatencySampleTest {

    private final LatencySample sample = new LatencySample();
    private final Histogram expected = new Histogram(LatencyHistogram.DIGITS);

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 100, LatencySample.MAX_LISTED, LatencySample.MAX_LISTED + 1, 10_000})
    void agreesWithHdrHistogramAtEverySize(int count) {
        for (int i = 0; i < count; i++) {
            long nanos = Mix.key(count, i, 0, 0, 0) >>> (20 + i % 44);
            sample.add(nanos);
            expected.recordValue(nanos);
        }
        assertAgreement();
    }

    @Test
    void acceptsRepeatedLatenciesAfterASummary() {
        for (long nanos : new long[] {0, 2_048, 2_047, 2_049, 2, 1_000_000}) {
            add(nanos, 300);
            assertAgreement();
        }
        add(5_000, 1L << 40);
        assertAgreement();
    }

    @Test
    void aSumHasTheListedAndTheCountedLatenciesOfItsParts() {
        LatencySample part = new LatencySample();
        for (int i = 0; i < 100_000 + LatencySample.MAX_LISTED / 2; i++) {
            long nanos = i % 2 == 0 ? 7 : Mix.mix64(i) >>> (2 + i % 60);
            (i % 3 == 0 ? sample : part).add(nanos);
            expected.recordValue(nanos);
        }
        part.addTo(sample);
        assertAgreement();
    }

    private void add(long nanos, long count) {
        sample.add(nanos, count);
        expected.recordValueWithCount(nanos, count);
    }

    private void assertAgreement() {
        RecordedLatencies recorded = sample.recorded();
        assertThat(sample.count()).isEqualTo(expected.getTotalCount());
        assertThat(sample.summary()).isEqualTo(LatencySummary.of(expected));
        assertThat(recorded.minNanos()).isEqualTo(expected.getMinValue());
        assertThat(recorded.maxNanos()).isEqualTo(expected.getMaxValue());
        for (long limit : new long[] {0, 2_047, 2_048, 999_999}) {
            assertThat(recorded.countAbove(limit))
                    .isEqualTo(expected.getTotalCount() - expected.getCountBetweenValues(0, limit));
        }
        assertThat(LatencyHistogram.parse(LatencyHistogram.text(recorded))).isEqualTo(LatencyHistogram.of(expected));
    }
}
