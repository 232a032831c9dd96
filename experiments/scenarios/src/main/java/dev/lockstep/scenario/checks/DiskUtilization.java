package dev.lockstep.scenario.checks;

import dev.lockstep.kernel.Simulation;
import dev.lockstep.measure.UnservedInterval;
import java.util.BitSet;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Samples how busy the disks are. A guest may queue writes behind its own lock, so that no sync ever waits for the disk. */
final class DiskUtilization {

    private static final double SATURATED = 0.9;

    /** The cumulative disk time of each replica, by the time of the sample. */
    private final NavigableMap<Long, long[]> samples = new TreeMap<>();

    /** Takes a sample, at most once per second. */
    void sample(Simulation host, int replicas) {
        if (samples.isEmpty() || host.nowNanos() - samples.lastKey() >= TimeUnit.SECONDS.toNanos(1)) {
            samples.put(
                    host.nowNanos(),
                    IntStream.range(0, replicas).mapToLong(host::diskNanos).toArray());
        }
    }

    /** Returns a clause that names a healthy replica whose disk was busy throughout an interval, or null. */
    @Nullable
    String describe(UnservedInterval interval, BitSet faulty) {
        NavigableMap<Long, long[]> within = samples.subMap(interval.fromNanos(), true, interval.untilNanos(), true);
        for (int node = 0; within.size() > 1 && node < interval.group().group().replicas(); node++) {
            int id = interval.group().idInRun().applyAsInt(node);
            long busyNanos =
                    within.lastEntry().getValue()[id] - within.firstEntry().getValue()[id];
            if (!faulty.get(node) && busyNanos > SATURATED * (within.lastKey() - within.firstKey())) {
                return "the disk of node " + node + " was saturated";
            }
        }
        return null;
    }
}
