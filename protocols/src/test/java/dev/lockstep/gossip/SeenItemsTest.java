package dev.lockstep.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeenItemsTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 1_000})
    void evenlySpacedIdsTakeConstantSpace(int stride) {
        SeenItems seen = new SeenItems();
        assertThat(LongStream.range(0, 100_000).allMatch(i -> seen.add(7 + i * stride)))
                .isTrue();

        assertThat(seen.parts()).isEqualTo(2);
        assertThat(seen.add(7 + 5_000L * stride)).isFalse();
        assertThat(seen.contains(7 + 100_000L * stride)).isFalse();
    }

    @Test
    void itAgreesWithAHashSetWhileTheSpacingShrinks() {
        SplittableRandom random = new SplittableRandom(1);
        SeenItems seen = new SeenItems();
        Set<Long> expected = new HashSet<>();
        LongStream ids = LongStream.concat(
                LongStream.range(0, 10_000).map(i -> 6 * i),
                LongStream.concat(
                        random.longs(2_000, -9_000, 9_000).map(i -> 2 * i), random.longs(60_000, -4_100, 4_100)));

        assertThat(ids.filter(id -> seen.add(id) != expected.add(id)).count()).isZero();
        assertThat(LongStream.range(-20_000, 70_000).filter(id -> seen.contains(id) != expected.contains(id)))
                .isEmpty();
    }
}
