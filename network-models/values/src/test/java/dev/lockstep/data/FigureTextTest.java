package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FigureTextTest {

    @Test
    void whatStandsInFrontOfThePointIsNeverRoundedAway() {
        assertThat(FigureText.significant(1_179_284, 4)).isEqualTo("1,179,284");
        assertThat(FigureText.significant(1_179_284.6, 4)).isEqualTo("1,179,285");
        assertThat(FigureText.significant(1_000, 4)).isEqualTo("1,000");
    }

    @Test
    void behindThePointStandWhatCounts() {
        assertThat(FigureText.significant(94.56839, 4)).isEqualTo("94.57");
        assertThat(FigureText.significant(0.000084797, 4)).isEqualTo("0.0000848");
        assertThat(FigureText.significant(99.9999, 7)).isEqualTo("99.9999");
        assertThat(FigureText.significant(-2.5, 4)).isEqualTo("-2.5");
        assertThat(FigureText.significant(0, 4)).isEqualTo("0");
    }

    @Test
    void aGapIsEmpty() {
        assertThat(FigureText.significant(Double.NaN, 4)).isEmpty();
    }
}
