package dev.lockstep.explore.guided;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FamilySchedulerTest {

    @Test
    void familiesWithoutAYieldGetTheSameNumberOfEvents() {
        assertThat(shortRunsPerLongRun(0)).isBetween(9.0, 11.0);
    }

    @Test
    void theOnlyFamilyWithAYieldGetsThreeQuartersOfThem() {
        assertThat(shortRunsPerLongRun(5)).isBetween(27.0, 33.0);
    }

    /** A long run costs ten times as much as a short one, and discovers nothing. */
    private static double shortRunsPerLongRun(int discoveriesOfShortRun) {
        FamilyScheduler scheduler = new FamilyScheduler();
        Map<RunFamily, Double> priorities = ImmutableMap.of(RunFamily.SHORT, 1.0, RunFamily.LONG, 1.0);
        int runs = 10_000;
        int longRuns = 0;
        for (int i = 0; i < runs; i++) {
            RunFamily family = scheduler.next(priorities);
            boolean isLong = family == RunFamily.LONG;
            longRuns += isLong ? 1 : 0;
            scheduler.record(
                    family, isLong ? (long) (9 * FamilyScheduler.SETUP_EVENTS) : 0, isLong ? 0 : discoveriesOfShortRun);
        }
        return (runs - longRuns) / (double) longRuns;
    }
}
