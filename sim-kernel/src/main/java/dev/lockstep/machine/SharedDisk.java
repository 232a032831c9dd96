package dev.lockstep.machine;

import dev.lockstep.node.Internal;
import java.util.ArrayDeque;
import java.util.TreeMap;

/**
 * The disk that the replicas of one machine share, with group commit. The syncs that arrive while the disk is busy form
 * one batch, which pays for one fsync and then for the bytes of each sync in order. A sync completes with its own
 * bytes, so its completion time is known when it arrives.
 *
 * <p>A fault slows the disk only as far as it slows all of its replicas. Any further delay of a replica is its own; see
 * {@link SyncQueue}.
 */
@Internal
public final class SharedDisk {

    /** The number of replicas with each disk factor. */
    private final TreeMap<Double, Integer> factors = new TreeMap<>();

    /** The syncs in progress that the disk accepted while it was slow, oldest first. */
    private final ArrayDeque<Slowed> slowed = new ArrayDeque<>();

    private boolean hasSpedUp;
    private double factor = 1;
    private long batchStartNanos = -1;
    private long busyUntilNanos;
    private long busyNanos;

    /** Creates an idle disk for this many replicas. */
    public SharedDisk(int replicas) {
        factors.put(factor, replicas);
    }

    /** Returns the time that the disk needs for all syncs that it has accepted, in nanoseconds. */
    public long busyNanos() {
        return busyNanos;
    }

    /** Returns the lowest disk factor among the replicas. */
    double factor() {
        return factor;
    }

    /** Records that the disk factor of one replica has changed. */
    void changeFactor(double from, double to) {
        factors.computeIfPresent(from, (key, count) -> count == 1 ? null : count - 1);
        factors.merge(to, 1, Integer::sum);
        hasSpedUp |= factors.firstKey() < factor;
        factor = factors.firstKey();
    }

    /**
     * Accepts a sync, and returns its completion time.
     *
     * @param fsyncNanos the latency of the fsync, if this sync begins a batch
     * @param writeNanos the time to write the bytes of this sync
     */
    long sync(long nowNanos, double fsyncNanos, double writeNanos) {
        double workNanos = writeNanos;
        if (nowNanos > batchStartNanos) {
            batchStartNanos = Math.max(nowNanos, busyUntilNanos);
            busyUntilNanos = batchStartNanos;
            workNanos += fsyncNanos;
        }
        long tookNanos = Math.max(0, Math.round(workNanos * factor));
        busyNanos += tookNanos;
        busyUntilNanos += tookNanos;
        return busyUntilNanos;
    }

    /** Returns the work of the last sync, which {@link #reschedule} keeps up to date. */
    SlowedWork recordLast(SyncQueue owner, long nowNanos, long tookNanos) {
        SlowedWork work = new SlowedWork(busyUntilNanos - tookNanos, busyUntilNanos, factor);
        if (factor > 1) {
            dropCompleted(nowNanos);
            slowed.add(new Slowed(owner, work));
        }
        return work;
    }

    /** Moves the syncs in progress forward if the factor has dropped. */
    void reschedule(long nowNanos) {
        dropCompleted(nowNanos);
        if (hasSpedUp && !slowed.isEmpty()) {
            long oldBatchStartNanos = batchStartNanos;
            busyUntilNanos = slowed.element().work.startNanos();
            for (Slowed sync : slowed) {
                if (sync.work.startNanos() == oldBatchStartNanos) {
                    batchStartNanos = busyUntilNanos;
                }
                long savedNanos = sync.work.reschedule(nowNanos, busyUntilNanos, factor);
                busyNanos -= savedNanos;
                sync.owner.refund(savedNanos);
                busyUntilNanos = sync.work.endNanos();
            }
            slowed.stream().map(Slowed::owner).distinct().toList().forEach(owner -> owner.reschedule(nowNanos));
        }
        hasSpedUp = false;
        if (factor <= 1) {
            slowed.clear();
        }
    }

    private void dropCompleted(long nowNanos) {
        while (!slowed.isEmpty() && slowed.element().work.endNanos() <= nowNanos) {
            slowed.remove();
        }
    }

    private record Slowed(SyncQueue owner, SlowedWork work) {}
}
