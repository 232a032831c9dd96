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
 * Reads the platform beans of the collectors. What a bean counts stands in its name only: ZGC and Shenandoah have one for
 * cycles, whose time is no pause, and one for the pauses in them; G1 has one for the pauses of its cycles since JDK 20; any
 * other counts collections that stop all threads.
 */
final class BeanGarbage implements GarbageMeter {

    private final List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
    private Reading before = read();

    /** What a bean counts. */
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

    /** All that adds up. */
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
        // nothing was opened
    }

    /** Whether the collector did anything since measuring began. */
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

    /** Pools have their use after the last collection that was theirs; only the last collection of all knows that of each pool. */
    private @Nullable Long heapAfterLast() {
        GcInfo last = null;
        for (GarbageCollectorMXBean collector : collectors) {
            GcInfo info =
                    collector instanceof com.sun.management.GarbageCollectorMXBean known ? known.getLastGcInfo() : null;
            if (info != null && (last == null || info.getEndTime() >= last.getEndTime())) {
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
        return bytes;
    }
}
