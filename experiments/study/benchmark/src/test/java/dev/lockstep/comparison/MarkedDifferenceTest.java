package dev.lockstep.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MarkedDifferenceTest {

    @Test
    void aCensoredArmIsWorseByAtLeastTheDifference() {
        assertThat(compare(Measured.of(10), above(30), 5).findings())
                .containsExactly("x of b is at least 200 % higher than that of a: above 30 instead of 10 (p <0.0001).");
        assertThat(compare(above(40), Measured.of(10), 5).findings())
                .containsExactly("x of b is at least 75 % lower than that of a: 10 instead of above 40 (p <0.0001).");
    }

    @Test
    void aCensoredArmIsNeverLower() {
        assertUntested(compare(Measured.of(30), above(10), 5), Caveat.Kind.LOWER_BOUND);
        assertUntested(compare(above(10), Measured.of(30), 5), Caveat.Kind.LOWER_BOUND);
        assertUntested(compare(above(10), above(30), 5), Caveat.Kind.LOWER_BOUND);
    }

    @Test
    void anElectedLeaderAcrossRegionsTakesTwentySeeds() {
        Measured elected = new Measured(150, false, 0, true);
        assertUntested(compare(elected, Measured.of(200), 19), Caveat.Kind.UNRELIABLE_INTERVAL);
        assertThat(compare(elected, Measured.of(200), 20).findings()).hasSize(1);
    }

    @Test
    void aDifferenceMustExceedACliffWhichThenWidensItsInterval() {
        Measured nextToCliff = new Measured(1, false, 50, false);
        assertUntested(compare(nextToCliff, Measured.of(40), 10), Caveat.Kind.UNRELIABLE_INTERVAL);
        Difference large =
                compare(nextToCliff, Measured.of(101), 10).differences().get(0);
        assertThat(large.isSignificant()).isTrue();
        assertThat(Numbers.interval(large.difference())).isEqualTo("+100 ± 50");
        assertThat(large.firstEstimate().unreliable()).isEqualTo(Estimate.Unreliable.CLIFF);
    }

    private static void assertUntested(ArmComparison comparison, Caveat.Kind kind) {
        assertThat(comparison.findings()).isEmpty();
        assertThat(comparison.differences()).noneMatch(Difference::isSignificant);
        assertThat(comparison.caveats()).extracting(Caveat::kind).containsExactly(kind);
    }

    private static Measured above(double value) {
        return new Measured(value, true, 0, false);
    }

    private static ArmComparison compare(Measured first, Measured other, int seeds) {
        PairedRuns runs = new PairedRuns(List.of(), List.of("a", "b"));
        for (int seed = 1; seed <= seeds; seed++) {
            runs.add(Map.of(), 0, seed, Map.of("x", first));
            runs.add(Map.of(), 1, seed, Map.of("x", other));
        }
        return runs.compare(List.of("x"), "1.." + seeds);
    }
}
