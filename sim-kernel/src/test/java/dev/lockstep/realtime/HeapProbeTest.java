package dev.lockstep.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HeapProbeTest {

    private record Entry(long id) {}

    @Test
    void theLiveHeapIsDividedByClass() {
        List<Entry> entries = LongStream.range(0, 1_000).mapToObj(Entry::new).toList();

        LiveHeap heap = LiveHeap.measure();

        assertThat(heap.bytesByClass().get(Entry.class.getName()))
                .isBetween(16L * entries.size(), 24L * entries.size());
        assertThat(heap.bytesByClass().values().stream()
                        .mapToLong(Long::longValue)
                        .sum())
                .isEqualTo(heap.bytes());
    }

    @Test
    void aSuspensionTakesNoTimeOfTheRun() {
        HostClock clock = new HostClock();
        clock.start();
        long[] suspendedNanos = new long[1];
        List<Instant> during = new ArrayList<>();
        long fromNanos = System.nanoTime();
        long beforeNanos = clock.nowNanos();

        clock.suspend(() -> {
            long startNanos = System.nanoTime();
            HeapUse.collected();
            during.add(Instant.now());
            suspendedNanos[0] = System.nanoTime() - startNanos;
        });

        long runNanos = clock.nowNanos() - beforeNanos;
        assertThat(runNanos).isBetween(0L, System.nanoTime() - fromNanos - suspendedNanos[0]);
        assertThat(clock.wasSuspendedAt(during.get(0))).isTrue();
        assertThat(clock.wasSuspendedAt(Instant.now().plusSeconds(1))).isFalse();
    }

    @Test
    void excludedCollectionsAreNotCounted() {
        HeapUse.collected(); // so that no ordinary collection is due
        MxBeanGcMeter garbage = new MxBeanGcMeter();
        garbage.exclude(HeapUse::collected);

        assertThat(garbage.hasChanged()).isFalse();
    }
}
