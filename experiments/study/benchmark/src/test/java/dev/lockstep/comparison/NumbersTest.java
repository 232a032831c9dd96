package dev.lockstep.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sweep.Estimate;
import org.junit.jupiter.api.Test;

class NumbersTest {

    @Test
    void aSmallDifferenceKeepsTheDigitsOfItsInterval() {
        assertThat(Numbers.interval(estimate(0.000123, 0.00004))).isEqualTo("+0.00012 ± 0.00004");
        assertThat(Numbers.interval(estimate(-0.000123, 0.00004))).isEqualTo("-0.00012 ± 0.00004");
        assertThat(Numbers.interval(estimate(0, 0))).isEqualTo("0");
    }

    @Test
    void aTinyNumberHasAnExponent() {
        assertThat(Numbers.digits(1.234e-11)).isEqualTo("1.2e-11");
    }

    private static Estimate estimate(double mean, double halfWidth) {
        return new Estimate(10, mean, halfWidth, halfWidth);
    }
}
