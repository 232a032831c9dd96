package dev.lockstep.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PackedCountsTest {

    @Test
    void itAgreesWithAnArrayInAnyOrderAndAtAnyWidth() {
        SplittableRandom random = new SplittableRandom(1);
        PackedCounts counts = new PackedCounts();
        long[] expected = new long[17_000];
        for (int i = 0; i < 3_000; i++) {
            int index = i < 300 ? i : random.nextInt(63 * 256);
            expected[index] = random.nextLong() >>> (1 + index / 256);
            counts.set(index, expected[index]);
        }

        assertThat(IntStream.range(0, expected.length).mapToLong(counts::get).toArray())
                .isEqualTo(expected);
    }
}
