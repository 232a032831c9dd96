package dev.lockstep.realtime;

import com.sun.management.GcInfo;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Measures garbage collection through the collectors' MXBeans. Only a bean's name reveals what it counts. ZGC and
 * Shenandoah have one bean for concurrent cycles, whose time is not pause time, and one for the pauses within them.
 * G1 has a bean for the pauses of its concurrent cycles. Every other bean counts stop-the-world
 * collections.
 */
final class MxBeanGcMeter implements GcMeter {

    private final List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
    private Reading before = read();

    /** The kind of activity that a bean counts. */
    private enum Kind {
        CYCLES,
        PAUSES,
        COLLECTIONS;

        static Kind of(String bean) {
            if (bean.endsWith(" Cycles")) {
                return CYCLES;
            }
            return bean.endsWith(" Pauses") || bean.equals("G1 Concurrent GC") ? PAUSES : COLLECTIONS;
        }
    }

    /** A snapshot of the cumulative counters. */
    private record Reading(long cycles, long stops, long pauses, long pausedMillis) {

        Reading since(Reading earlier) {
            return new Reading(
                    cycles - earlier.cycles,
                    stops - earlier.stops,
                    pauses - earlier.pauses,
                    pausedMillis - earlier.pausedMillis);
        }
    }

    @Override
    public void begin() {
        before = read();
    }

    @Override
    public void exclude(Runnable task) {
        Reading counted = read().since(before);
        task.run();
        before = read().since(counted);
    }

    @Override
    public GarbageUse end() {
        Reading use = read().since(before);
        long collections = use.cycles + use.stops;
        boolean countsCycles =
                collectors.stream().noneMatch(bean -> bean.getName().startsWith("G1 "));
        return new GarbageUse(
                GarbageUse.Source.PLATFORM_BEANS,
                collections,
                TimeUnit.MILLISECONDS.toNanos(use.pausedMillis),
                null,
                collections == 0 ? null : heapAfterLast(),
                countsCycles ? use.cycles : null,
                use.pauses);
    }

    @Override
    public void close() {
        // no resources to release
    }

    /** Returns whether the collector has been active since measurement began. */
    boolean hasChanged() {
        return !read().equals(before);
    }

    private Reading read() {
        long cycles = 0;
        long stops = 0;
        long pauses = 0;
        long pausedMillis = 0;
        for (GarbageCollectorMXBean collector : collectors) {
            Kind kind = Kind.of(collector.getName());
            long count = Math.max(0, collector.getCollectionCount());
            cycles += kind == Kind.CYCLES ? count : 0;
            stops += kind == Kind.COLLECTIONS ? count : 0;
            pauses += kind == Kind.CYCLES ? 0 : count;
            pausedMillis += kind == Kind.CYCLES ? 0 : Math.max(0, collector.getCollectionTime());
        }
        return new Reading(cycles, stops, pauses, pausedMillis);
    }

    /**
     * Returns the heap usage after the most recent collection, or null if it is unknown. A pool's own collection usage
     * may be older, so this reads all pools from the latest {@code GcInfo}.
     */
    private @Nullable Long heapAfterLast() {
        GcInfo last = null;
        for (GarbageCollectorMXBean collector : collectors) {
            GcInfo info =
                    collector instanceof com.sun.management.GarbageCollectorMXBean known ? known.getLastGcInfo() : null;
            // the pauses of ZGC and Shenandoah report a heap of 0
            if (info != null
                    && !collector.getName().endsWith(" Pauses")
                    && (last == null || info.getEndTime() >= last.getEndTime())) {
                last = info;
            }
        }
        if (last == null) {
            return null;
        }
        long bytes = 0;
        for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
            MemoryUsage usage = last.getMemoryUsageAfterGc().get(pool.getName());
            bytes += pool.getType() == MemoryType.HEAP && usage != null ? usage.getUsed() : 0;
        }
        return bytes == 0 ? null : bytes;
    }
}
