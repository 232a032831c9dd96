package dev.lockstep.execution;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapWatchTest {

    @Test
    void fourLongCollectionsInARowAreThrashing() {
        HeapWatch.Detector detector = new HeapWatch.Detector(2);
        for (long collections = 0; collections <= 4; collections++) {
            assertThat(detector.isThrashing(6_000 * collections, 0.95, collections, 5_900 * collections))
                    .isEqualTo(collections == 4);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "a full heap with back-to-back collections, 0.95, 2, 970, true",
        "a full heap that leaves time for work, 0.95, 2, 600, false",
        "a growing heap that has room left, 0.5, 2, 970, false",
        "a few long collections of a large heap, 0.95, 0.3, 1000, false"
    })
    void thrashingNeedsAFullHeapAndManyCollectionsThatTakeNearlyAllTime(
            String situation, double used, double collectionsPerSecond, long pausedMillisPerSecond, boolean expected) {
        HeapWatch.Detector detector = new HeapWatch.Detector(2);
        boolean isThrashing = false;
        for (long second = 0; second <= 10; second++) {
            isThrashing |= detector.isThrashing(
                    1_000 * second, used, (long) (collectionsPerSecond * second), pausedMillisPerSecond * second);
        }
        assertThat(isThrashing).as(situation).isEqualTo(expected);
    }
}
