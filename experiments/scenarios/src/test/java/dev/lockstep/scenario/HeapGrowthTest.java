package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceSample;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeapGrowthTest {

    private static final double PER_EVENT = 0.001;

    /** Twenty seconds in which a record of 100 events a second grows, and something else beside. */
    private static List<ResourceSample> samples(double leakPerSecond) {
        return IntStream.rangeClosed(1, 20)
                .mapToObj(second -> new ResourceSample(
                        second * 1_000_000_000L,
                        Map.of(
                                ResourceFigure.EVENTS,
                                100.0,
                                ResourceFigure.HEAP_AFTER_COLLECTION,
                                50 + second * (100 * PER_EVENT + leakPerSecond) + second % 3 * 0.1)))
                .toList();
    }

    @Test
    void aLeakIsFoundBesideTheRecord() {
        HeapGrowth growth = HeapGrowth.of(samples(0.5), 0, PER_EVENT).orElseThrow();
        assertThat(growth.mebibytesPerMinute()).isCloseTo(30, within(1.0));
        assertThat(growth.isCertain()).isTrue();
        assertThat(growth.collections()).isEqualTo(20);
    }

    @Test
    void theRecordAloneIsNoLeak() {
        assertThat(HeapGrowth.of(samples(0), 0, PER_EVENT))
                .hasValueSatisfying(growth ->
                        assertThat(growth.isCertain()).as(growth.toString()).isFalse());
    }

    @Test
    void theSeriesOfALongRunAreNoLeak() {
        assertThat(new HeapGrowth(0.11, 0.001, 60).isCertain()).isFalse();
        assertThat(new HeapGrowth(0.3, 0.001, 60).isCertain()).isTrue();
    }

    @Test
    void fewCollectionsSayNothing() {
        assertThat(HeapGrowth.of(samples(0.5), 15, PER_EVENT)).isEmpty();
    }
}
