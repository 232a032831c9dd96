package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.comparison.Numbers;
import org.junit.jupiter.api.Test;

class EstimateTextTest {

    @Test
    void aMeanIsRoundedToItsInterval() {
        assertThat(EstimateText.of(estimate(1.53512, 0.0049))).isEqualTo("1.535 ± 0.005");
        assertThat(EstimateText.of(estimate(1211.2, 368.8))).isEqualTo("1,200 ± 400");
        assertThat(EstimateText.of(estimate(250, 0))).isEqualTo("250");
    }

    @Test
    void aSmallDifferenceKeepsTheDigitsOfItsInterval() {
        assertThat(Numbers.interval(estimate(0.000123, 0.00004))).isEqualTo("+0.00012 ± 0.00004");
        assertThat(Numbers.interval(estimate(-0.000123, 0.00004))).isEqualTo("-0.00012 ± 0.00004");
        assertThat(Numbers.interval(estimate(0, 0))).isEqualTo("0");
    }

    @Test
    void everyFormKeepsTheMarks() {
        Estimate bound = estimate(0.25, 0.05).marked(Estimate.Bound.LOWER, null);
        Estimate unreliable = estimate(0.25, 0.05).marked(null, Estimate.Unreliable.CLIFF);

        assertThat(EstimateText.of(bound)).isEqualTo("above 0.25");
        assertThat(EstimateText.signed(bound, 100, " %")).isEqualTo("above +25 %");
        assertThat(EstimateText.of(unreliable)).isEqualTo("0.25 ± 0.05*");
        assertThat(EstimateText.spelledOut(unreliable, 1, "s")).isEqualTo("0.25s ± 0.05s (unreliable)");
    }

    private static Estimate estimate(double mean, double halfWidth) {
        return new Estimate(10, mean, halfWidth, halfWidth);
    }

    @Test
    void aTinyMeanHasAnExponent() {
        assertThat(EstimateText.of(1e-11)).isEqualTo("1e-11");
        assertThat(EstimateText.of(-1.5e-300)).isEqualTo("-1.5e-300");
        assertThat(EstimateText.of(estimate(1.234e-10, 4e-11))).isEqualTo("1.2e-10 ± 4e-11");
        assertThat(EstimateText.of(estimate(5, 1e-15))).isEqualTo("5");
        assertThat(Numbers.digits(1.234e-11)).isEqualTo("1.2e-11");
    }
}
