package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NumberFormatsTest {

    @Test
    void whatStandsInFrontOfThePointIsNeverRoundedAway() {
        assertThat(NumberFormats.significant(1_179_284, 4)).isEqualTo("1,179,284");
        assertThat(NumberFormats.significant(1_179_284.6, 4)).isEqualTo("1,179,285");
        assertThat(NumberFormats.significant(1_000, 4)).isEqualTo("1,000");
    }

    @Test
    void behindThePointStandWhatCounts() {
        assertThat(NumberFormats.significant(94.56839, 4)).isEqualTo("94.57");
        assertThat(NumberFormats.significant(0.000084797, 4)).isEqualTo("0.0000848");
        assertThat(NumberFormats.significant(99.9999, 7)).isEqualTo("99.9999");
        assertThat(NumberFormats.significant(-2.5, 4)).isEqualTo("-2.5");
        assertThat(NumberFormats.significant(0, 4)).isEqualTo("0");
    }

    @Test
    void aGapIsEmpty() {
        assertThat(NumberFormats.significant(Double.NaN, 4)).isEmpty();
    }
}
