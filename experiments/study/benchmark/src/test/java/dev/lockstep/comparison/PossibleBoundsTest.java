package dev.lockstep.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sweep.Estimate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PossibleBoundsTest {

    @ParameterizedTest
    @CsvSource({
        "500, below -50, at least 50",
        "4, below -99.6, at least 99.6",
        "0.01, below -99.9, at least 99.9",
        "0, -100, 100"
    })
    void nothingFallsByMoreThanAllOfIt(double other, String percent, String finding) {
        Estimate change = new Estimate(5, other - 1000, null, null).marked(Estimate.Bound.UPPER, null);
        Difference fall = new Difference(
                "wait",
                "b",
                Map.of(),
                1000,
                other,
                change,
                other / 1000 - 1,
                null,
                0,
                null,
                new Estimate(change.runs(), 1000, null, null),
                new Estimate(change.runs(), other, null, null));

        assertThat(Numbers.percent(fall, value -> Long.toString(Math.round(value))))
                .isEqualTo(percent);
        assertThat(new ArmComparison(List.of(), List.of("a", "b"), "1..5", List.of(fall), List.of())
                        .findings()
                        .get(0))
                .contains(" is " + finding + " % lower");
    }

    @Test
    void aFractionIsNeverAboveOne() {
        assertThat(new Estimate(5, 1, null, null, 0.0, 1.0)
                        .marked(Estimate.Bound.LOWER, null)
                        .meanText(Numbers::of))
                .isEqualTo("1");
    }
}
