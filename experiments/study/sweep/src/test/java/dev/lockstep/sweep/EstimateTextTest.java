package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class EstimateTextTest {

    @Test
    void aMeanIsRoundedToItsInterval() {
        assertThat(EstimateText.of(estimate(1.53512, 0.0049))).isEqualTo("1.535 ± 0.005");
        assertThat(EstimateText.of(estimate(1211.2, 368.8))).isEqualTo("1,200 ± 400");
        assertThat(EstimateText.of(estimate(250, 0))).isEqualTo("250");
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

    @Test
    void aMeanGetsAnotherDigitOnlyIfItWouldReverseAComparison() {
        List<Estimate> column = List.of(estimate(196.6, 29), estimate(195.6, 31), estimate(412, 31));

        assertThat(column.stream().map(EstimateText.among(column)::of))
                .containsExactly("197 ± 29", "196 ± 31", "410 ± 30");
    }

    @Test
    void aLowerMeanNeverReadsHigher() {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 1_000; i++) {
            List<Estimate> ascending = random.doubles(6, 90, 110)
                    .sorted()
                    .mapToObj(mean -> estimate(mean, StrictMath.pow(10, random.nextDouble(-2, 2))))
                    .toList();

            assertThat(ascending.stream()
                            .map(EstimateText.among(ascending)::meanOnly)
                            .map(Double::valueOf))
                    .isSorted();
        }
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
    }
}
