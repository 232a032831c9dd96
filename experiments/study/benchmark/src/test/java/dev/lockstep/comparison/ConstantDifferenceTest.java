package dev.lockstep.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ConstantDifferenceTest {

    private static final List<Double> FIRST = List.of(1.1, 1.7, 2.3);

    private static Difference from(Double... other) {
        return Difference.of("metric", "arm", FIRST, List.of(other));
    }

    @Test
    void roundingErrorsAreNotVariance() {
        Difference difference = from(1.11, 1.71, 2.31);

        assertThat(difference.effect()).isNull();
        assertThat(difference.pairing()).isNull();
        assertThat(difference.difference().low())
                .isEqualTo(difference.difference().high());
        assertThat(difference.isSignificant()).isTrue();
    }

    @Test
    void roundingErrorsAreNotADifference() {
        assertThat(from(Math.nextUp(1.1), Math.nextUp(1.7), Math.nextUp(2.3)).probability())
                .isEqualTo(1);
    }

    @Test
    void differencesThatAgreeToTheNanosecondHaveNoEffectSize() {
        Difference difference = from(1.110000001, 1.71, 2.31);

        assertThat(difference.effect()).isNull();
        assertThat(difference.pairing()).isNull();
    }

    @Test
    void smallRealVarianceKeepsItsEffectSize() {
        assertThat(from(1.111, 1.71, 2.309).effect()).isBetween(9.9, 10.1);
    }
}
