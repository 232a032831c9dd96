package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QuantileEstimateTest {

    /**
     * Of ten coins, three or more show heads in 94.53 % of throws, and exactly two in 4.39 %, of which 67.6 % are still needed
     * for 97.5 %. The gaps from the median to the values 2 and 3 have rates of 2 / 0.5 and 8 / 0.5, so the end is at
     * 2 + 16 * 0.324 / (16 * 0.324 + 4 * 0.676).
     */
    @Test
    void theIntervalOfTheMedianFollowsFromCoins() {
        QuantileEstimate median = QuantileEstimate.of(values(10), 0.5);
        assertThat(median.value()).isEqualTo(5.5);
        assertThat(median.interval().low()).isCloseTo(2.657, within(0.001));
        assertThat(median.interval().high()).isCloseTo(11 - median.interval().low(), within(1e-9));
    }

    @Test
    void theOrderOfTheRunsDoesNotMatter() {
        double[] backwards =
                IntStream.rangeClosed(1, 40).mapToDouble(i -> 41 - i).toArray();
        assertThat(QuantileEstimate.of(backwards, 0.9)).isEqualTo(QuantileEstimate.of(values(40), 0.9));
    }

    /** All of five runs are below the median in 1 of 32 cases, of six in 1 of 64, which is less than 2.5 %. */
    @Test
    void anIntervalTakesMoreRunsTheFartherOutTheQuantileIs() {
        assertThat(QuantileEstimate.of(values(5), 0.5).interval()).isNull();
        assertThat(QuantileEstimate.of(values(6), 0.5).interval()).isNotNull();
        assertThat(QuantileEstimate.runsNeeded(0.9)).isEqualTo(36);
        assertThat(QuantileEstimate.runsNeeded(0.1)).isEqualTo(36);
        assertThat(QuantileEstimate.runsNeeded(0.99)).isEqualTo(368);
    }

    private static double[] values(int count) {
        return IntStream.rangeClosed(1, count).mapToDouble(i -> i).toArray();
    }
}
