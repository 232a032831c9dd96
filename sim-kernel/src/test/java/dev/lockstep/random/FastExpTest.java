package dev.lockstep.random;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FastExpTest {

    @Test
    void itAgreesWithStrictMathInsideAndOutsideItsRange() {
        double worst = IntStream.range(-10_000, 100_000)
                .mapToDouble(i -> i * 0.000_503)
                .map(x -> Math.abs(FastExp.of(x) / StrictMath.exp(x) - 1))
                .max()
                .orElseThrow();

        assertThat(worst).isLessThan(1e-14);
    }
}
