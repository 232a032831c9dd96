package dev.lockstep.scenario.checks;

import dev.lockstep.kernel.Simulation;
import dev.lockstep.measure.waits.UnservedInterval;
import dev.lockstep.network.ModeledNetwork;
import dev.lockstep.protocol.Cluster;
import java.util.BitSet;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Samples the disks and congestion windows of guests when operations fail. A guest may queue writes behind its own lock, so
 * that no sync ever waits for the disk. It may also abandon a slow transfer, so that no backlog builds up at a window.
 */
final class GuestLoad {

    private static final double SATURATED = 0.9;

    /** An operation crosses several connections in turn, so each sender accounts for only a part of its time. */
    static final double WINDOW_LIMITED = 0.25;

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The cumulative disk time of each replica, and the time that each node has waited for its windows. */
    private record Sample(long[] diskNanos, long[] windowNanos) {}

    private final NavigableMap<Long, Sample> samples = new TreeMap<>();

    /** Takes a sample, at most once per second. */
    void sample(Simulation host, ModeledNetwork network, Cluster cluster) {
        if (samples.isEmpty() || host.nowNanos() - samples.lastKey() >= INTERVAL_NANOS) {
            samples.put(
                    host.nowNanos(),
                    new Sample(
                            IntStream.range(0, cluster.replicas())
                                    .mapToLong(host::diskNanos)
                                    .toArray(),
                            IntStream.range(0, cluster.size())
                                    .mapToLong(network::windowLimitedNanos)
                                    .toArray()));
        }
    }

    /**
     * Returns a clause that names a healthy node whose disk or windows explain the failures in an interval, or null.
     *
     * @param attemptNanos how long an operation can take before it fails
     */
    @Nullable
    String describe(UnservedInterval interval, BitSet faulty, long attemptNanos) {
        NavigableMap<Long, Sample> within = samples.subMap(interval.fromNanos(), true, interval.untilNanos(), true);
        if (within.size() < 2) {
            return null;
        }
        Sample first = within.firstEntry().getValue();
        Sample last = within.lastEntry().getValue();
        long elapsedNanos = within.lastKey() - within.firstKey();
        // under a light load, operations are in progress for only a part of the interval
        double activeNanos = Math.min(elapsedNanos, (within.size() - 1.0) * Math.max(INTERVAL_NANOS, attemptNanos));
        Cluster group = interval.group().group();
        for (int node = faulty.nextClearBit(0); node < group.size(); node = faulty.nextClearBit(node + 1)) {
            int id = interval.group().idInRun().applyAsInt(node);
            if (group.isReplica(node) && last.diskNanos[id] - first.diskNanos[id] > SATURATED * elapsedNanos) {
                return "the disk of " + group.nameOf(node, "node") + " was saturated";
            } else if (last.windowNanos[id] - first.windowNanos[id] > WINDOW_LIMITED * activeNanos) {
                return "the congestion window of " + group.nameOf(node, "node") + " was delaying its data";
            }
        }
        return null;
    }
}
