package dev.lockstep.gossip.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.gossip.SpreadTimes;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RoundedAgesTest {

    @Test
    void givesTheSameTimesAsAddingEachRoundedAge() {
        Random random = new Random(1);
        for (int trial = 0; trial < 200; trial++) {
            int bits = 1 + random.nextInt(62);
            assertSameTimes(random.longs(50, 0, 1L << bits).toArray());
        }
    }

    @Test
    void roundsDownAtEveryPowerOfTen() {
        LongStream.iterate(1, power -> 10 * power).limit(19).forEach(power -> {
            assertSameTimes(power - 1);
            assertSameTimes(power, power + 1);
        });
        assertSameTimes(Long.MAX_VALUE);
    }

    private static void assertSameTimes(long... agesNanos) {
        RoundedAges ages = new RoundedAges();
        SpreadTimes expected = new SpreadTimes();
        for (int i = 0; i < agesNanos.length; i++) {
            ages.add(agesNanos[i], 1 + i % 3);
            expected.add(SpreadTimes.rounded(agesNanos[i]), true, 1 + i % 3);
        }
        SpreadTimes actual = new SpreadTimes();
        ages.addTo(actual);
        assertThat(actual.meanSeconds()).isEqualTo(expected.meanSeconds());
        for (int percent = 1; percent <= 100; percent++) {
            assertThat(actual.quantileSeconds(percent / 100.0)).isEqualTo(expected.quantileSeconds(percent / 100.0));
        }
    }
}
