package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Doubles;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogScaleTest {

    @Test
    void valuesMustSpanAFactorOfOneHundred() {
        assertThat(suits(100, 1, 10)).isTrue();
        assertThat(suits(0.07, 0.7, 7)).isTrue();
        assertThat(suits(1, 10, 99)).isFalse();
        assertThat(suits(5, 5)).isFalse();
        assertThat(suits()).isFalse();
    }

    @Test
    void evenlySpacedValuesAreLinear() {
        assertThat(suits(1, 101, 201)).isFalse();
        assertThat(suits(1, 25, 50, 75, 100, 100)).isFalse();
        assertThat(suits(1, 1_000)).isTrue();
    }

    @Test
    void fractionsAreLinear() {
        assertThat(LogScale.suits(List.of(0.001, 0.02, 1.0), true)).isFalse();
    }

    @Test
    void noValueIsLostButAGapIsNoValue() {
        assertThat(suits(0, 1, 10, 1_000)).isFalse();
        assertThat(suits(-1, 1, 10, 1_000)).isFalse();
        assertThat(suits(1, Double.NaN, 10, 1_000)).isTrue();
    }

    private static boolean suits(double... values) {
        return LogScale.suits(Doubles.asList(values), false);
    }
}
