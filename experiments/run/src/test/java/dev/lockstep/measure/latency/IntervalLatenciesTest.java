package dev.lockstep.measure.latency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.measure.LatencyInterval;
import dev.lockstep.measure.LatencyOverTime;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class IntervalLatenciesTest {

    private static final long SECOND = 1_000_000_000L;

    @Test
    void whatWasMeasuredBeforeIsLeftOut() {
        IntervalLatencies latencies = new IntervalLatencies(10 * SECOND);
        latencies.record(0, 900);
        latencies.record(SECOND, 100);
        latencies.record(2 * SECOND, 200);
        assertThat(latencies.from(0).count()).isEqualTo(3);
        assertThat(latencies.from(SECOND).count()).isEqualTo(2);
        assertThat(latencies.from(SECOND).recorded().maxNanos()).isEqualTo(200);
        assertThat(latencies.from(3 * SECOND).count()).isZero();
    }

    @Test
    void noLatencyIsLostWhenIntervalsGrow() {
        IntervalLatencies latencies = new IntervalLatencies(10 * SECOND);
        for (int second = 0; second < 1_000; second++) {
            latencies.record(second * SECOND, second < 500 ? 900 : 100);
        }
        // an outlier of long ago
        latencies.record(3 * SECOND, 2_000);
        assertThat(latencies.from(0).count()).isEqualTo(1_001);
        assertThat(latencies.from(0).recorded().maxNanos()).isEqualTo(2_000);
        // intervals are 25.6 s long by now
        assertThat(latencies.from(500 * SECOND).count()).isBetween(474L, 500L);
        assertThat(latencies.from(500 * SECOND).recorded().maxNanos()).isEqualTo(100);
    }

    @Test
    void intervalsAreTheSameWhateverIsMeasuredInBetween() {
        IntervalLatencies inOrder = new IntervalLatencies(10 * SECOND);
        IntervalLatencies mixed = new IntervalLatencies(10 * SECOND);
        for (int i = 0; i < 2_000; i++) {
            inOrder.record(i / 200 * SECOND, latency(i));
            // 7 and 2,000 have no common divisor, so each of them comes once
            int other = i * 7 % 2_000;
            mixed.record(other / 200 * SECOND, latency(other));
        }
        assertThat(mixed.overTime()).isEqualTo(inOrder.overTime());
        assertThat(mixed.from(3 * SECOND).recorded().histogram())
                .isEqualTo(inOrder.from(3 * SECOND).recorded().histogram());
    }

    @Test
    void manyLatenciesOfAnIntervalAreAsGoodAsFew() {
        IntervalLatencies latencies = new IntervalLatencies(10 * SECOND);
        Histogram all = new Histogram(3);
        for (int i = 0; i < 10_000; i++) {
            // the first second gets more after later ones, and 3,000 in all
            latencies.record(i % 1_000 < 300 ? 0 : SECOND + i * 100_000L, latency(i));
            all.recordValue(latency(i));
        }
        assertThat(latencies.from(0).recorded().histogram()).isEqualTo(all);
        assertThat(latencies.overTime().intervals().get(0).succeeded()).isEqualTo(3_000);
    }

    private static long latency(int i) {
        return 1_000 + 37L * i * i;
    }

    @Test
    void aRunThatIsStoppedEarlyHasASeriesAndAWholeOneHasItsUsualIntervals() {
        IntervalLatencies latencies = new IntervalLatencies(36_000 * SECOND);
        for (int second = 0; second < 420; second++) {
            latencies.record(second * SECOND, latency(second));
            latencies.recordUnsuccessful(second * SECOND);
        }

        LatencyOverTime soFar = latencies.soFar();

        assertThat(soFar.intervals()).hasSizeBetween(25, 128);
        assertThat(soFar.intervals().stream()
                        .mapToLong(LatencyInterval::succeeded)
                        .sum())
                .isEqualTo(420);
        assertThat(soFar.intervals().stream()
                        .mapToLong(LatencyInterval::unsuccessful)
                        .sum())
                .isEqualTo(420);
        assertThat(latencies.overTime().intervalSeconds()).isEqualTo(600);
        assertThat(latencies.overTime().intervals())
                .extracting(LatencyInterval::succeeded)
                .containsExactly(420L);
    }
}
