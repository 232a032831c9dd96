package dev.lockstep.machine;

import dev.lockstep.host.PendingWork;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Computes when the syncs of one node complete, on its own disk or a shared one. Syncs complete in order. Those that
 * are requested under a fault are recorded, so that they can be moved forward when it ends. If the disk may hang, all
 * are recorded, so that the hang can hold those in progress.
 */
final class SyncQueue {

    private final @Nullable SharedDisk shared;

    /** Receives a function from old to new completion times. */
    private final Consumer<LongUnaryOperator> onMove;

    /** The recorded syncs, oldest first. Null while none can move. */
    private @Nullable ArrayDeque<Sync> delayed;

    /** When the syncs complete that precede the recorded ones. */
    private long fixedUntilNanos;

    private double diskFactor = 1;
    private double cpuFactor = 1;
    private boolean isHung;
    private boolean mayHang;
    private long hungSyncs;
    private long busyUntilNanos;
    private long busyNanos;
    private long sharedLatencyNanos;
    private long sharedPendingNanos;

    /** When the shared disk completes the last blocking sync, which a later sync of the same callback cannot join. */
    private long blockedUntilNanos;

    /** Receives the work of the syncs that are not recorded here, if anyone needs it. */
    private @Nullable PendingWork pending;

    private int node;

    private static final class Sync {
        private double fsyncNanos;
        private double writeNanos;
        private double cpuFactor;
        private boolean blocks;
        private long requestNanos;
        private long doneNanos;

        /** The latency on a shared disk, and the factor of that disk, when it accepted the sync. */
        private long sharedNanos;

        private double sharedFactor;

        private @Nullable SlowedWork ownWork;
        private @Nullable SlowedWork sharedWork;
    }

    SyncQueue(@Nullable SharedDisk shared, Consumer<LongUnaryOperator> onMove) {
        this.shared = shared;
        this.onMove = onMove;
    }

    void reportTo(PendingWork work, int owner) {
        pending = work;
        node = owner;
    }

    private void report(long nowNanos, long startNanos, long endNanos) {
        if (pending != null) {
            pending.add(node, nowNanos, startNanos, endNanos);
        }
    }

    /** Reports the recorded syncs, which are about to be forgotten. */
    private void handOver(long nowNanos) {
        if (pending != null && delayed != null) {
            for (Sync sync : delayed) {
                SlowedWork work = shared == null ? sync.ownWork : sync.sharedWork;
                if (work != null) {
                    report(nowNanos, work.startNanos(), work.endNanos());
                }
            }
        }
    }

    long busyNanos() {
        return busyNanos;
    }

    long unfinishedNanos(long nowNanos) {
        long nanos = 0;
        if (delayed != null) {
            for (Sync sync : delayed) {
                SlowedWork work = shared == null ? sync.ownWork : sync.sharedWork;
                nanos += work == null ? 0 : work.remainingNanos(nowNanos);
            }
        }
        return nanos;
    }

    long sharedLatencyNanos() {
        return sharedLatencyNanos;
    }

    long sharedPendingNanos() {
        return sharedPendingNanos;
    }

    long syncNanos() {
        return shared == null ? busyNanos : sharedLatencyNanos;
    }

    /** Returns the age of the oldest recorded sync in progress, or 0. */
    long pendingNanos(long nowNanos) {
        if (delayed != null) {
            for (Sync sync : delayed) {
                if (sync.doneNanos > nowNanos) {
                    return Math.max(0, nowNanos - sync.requestNanos);
                }
            }
        }
        return 0;
    }

    long hungSyncs() {
        return hungSyncs;
    }

    boolean isDelayed() {
        return delayed != null;
    }

    void setDiskFactor(double factor) {
        if (shared != null) {
            shared.changeFactor(diskFactor, factor);
        }
        diskFactor = factor;
    }

    void expectHang() {
        mayHang = true;
    }

    void setHung(boolean hangs) {
        isHung = hangs;
    }

    /**
     * Queues a sync, and returns its completion time.
     *
     * @param nowNanos the start of the callback
     * @param requestNanos the time that the callback has reached
     * @param blocks whether the callback waits for the sync
     */
    long add(long nowNanos, long requestNanos, double fsyncNanos, double writeNanos, boolean blocks) {
        if (delayed == null) {
            return submit(nowNanos, requestNanos, fsyncNanos, writeNanos, blocks, null);
        }
        dropCompleted(delayed, nowNanos);
        Sync sync = new Sync();
        sync.fsyncNanos = fsyncNanos;
        sync.writeNanos = writeNanos;
        sync.cpuFactor = cpuFactor;
        sync.blocks = blocks;
        sync.requestNanos = requestNanos;
        sync.doneNanos = submitUnlessHung(sync, nowNanos);
        delayed.add(sync);
        return sync.doneNanos;
    }

    private static void dropCompleted(ArrayDeque<Sync> syncs, long nowNanos) {
        while (!syncs.isEmpty() && syncs.element().doneNanos <= nowNanos) {
            syncs.remove();
        }
    }

    private long submitUnlessHung(Sync sync, long nowNanos) {
        if (!isHung) {
            sync.requestNanos = Math.max(nowNanos, sync.requestNanos);
            return submit(nowNanos, sync.requestNanos, sync.fsyncNanos, sync.writeNanos, sync.blocks, sync);
        }
        return hold(sync, nowNanos);
    }

    /** Suspends a sync until the hang ends. A shared disk still performs one that it has accepted, but does not confirm it. */
    private long hold(Sync sync, long nowNanos) {
        hungSyncs += sync.doneNanos < SimulatedStorage.HUNG_NANOS ? 1 : 0;
        // the times are distinct, because they identify the syncs when these move
        busyUntilNanos = Math.max(SimulatedStorage.HUNG_NANOS, Math.max(sync.requestNanos, busyUntilNanos)) + 1;
        if (sync.ownWork != null) {
            long savedNanos = sync.ownWork.reschedule(nowNanos, busyUntilNanos, diskFactor);
            refund(shared == null ? savedNanos : 0);
        }
        return busyUntilNanos;
    }

    /**
     * A shared disk receives the sync as of the start of the callback, and the CPU time since then is added to the
     * result. Otherwise a long callback would reserve the disk ahead of time, and delay other nodes while it is idle.
     */
    private long submit(
            long nowNanos,
            long requestNanos,
            double fsyncNanos,
            double writeNanos,
            boolean blocks,
            @Nullable Sync sync) {
        long startNanos = Math.max(requestNanos, busyUntilNanos);
        // the syncs of a node that is slower than its shared disk also run sequentially
        if (shared == null || diskFactor > shared.factor()) {
            long tookNanos = Math.max(0, Math.round((fsyncNanos + writeNanos) * diskFactor));
            busyUntilNanos = startNanos + tookNanos;
            busyNanos += shared == null ? tookNanos : 0;
            if (sync != null) {
                sync.ownWork = new SlowedWork(startNanos, busyUntilNanos, diskFactor);
            } else if (shared == null) {
                report(nowNanos, startNanos, busyUntilNanos);
            }
        }
        if (shared != null) {
            long arrivalNanos = Math.min(requestNanos, Math.max(nowNanos, blockedUntilNanos));
            long busyBefore = shared.busyNanos();
            long doneNanos = shared.sync(arrivalNanos, fsyncNanos, writeNanos);
            long tookNanos = shared.busyNanos() - busyBefore;
            busyNanos += tookNanos;
            busyUntilNanos = Math.max(busyUntilNanos, requestNanos + (doneNanos - arrivalNanos));
            sharedLatencyNanos += busyUntilNanos - requestNanos;
            sharedPendingNanos += busyUntilNanos - startNanos;
            blockedUntilNanos = blocks ? doneNanos : blockedUntilNanos;
            if (sync != null) {
                sync.sharedNanos = doneNanos - arrivalNanos;
                sync.sharedFactor = shared.factor();
                sync.sharedWork = shared.recordLast(this, nowNanos, tookNanos);
            } else {
                report(nowNanos, doneNanos - tookNanos, doneNanos);
            }
        }
        return busyUntilNanos;
    }

    /** Abandons the syncs in progress. A shared disk still performs those that it has accepted. */
    void clear(long nowNanos) {
        if (shared != null) {
            handOver(nowNanos);
        } else if (pending != null) {
            pending.cancel(node, nowNanos);
        }
        if (delayed != null) {
            for (Sync sync : delayed) {
                if (shared == null && sync.ownWork != null) {
                    refund(sync.ownWork.remainingNanos(nowNanos));
                }
            }
            delayed.clear();
            blockedUntilNanos = nowNanos;
        }
        busyUntilNanos = nowNanos;
        fixedUntilNanos = nowNanos;
    }

    void refund(long savedNanos) {
        busyNanos -= savedNanos;
    }

    /** Applies the current faults to the recorded syncs, and records further syncs while any fault remains. */
    void faultsChanged(long nowNanos, double newCpuFactor) {
        cpuFactor = newCpuFactor;
        if (shared != null) {
            shared.reschedule(nowNanos);
        }
        reschedule(nowNanos);
        if (!mayHang && !isHung && diskFactor <= 1 && cpuFactor <= 1) {
            handOver(nowNanos);
            delayed = null;
        } else if (delayed == null) {
            delayed = new ArrayDeque<>();
            fixedUntilNanos = busyUntilNanos;
        }
    }

    /** Computes the times of the recorded syncs again, in order. */
    void reschedule(long nowNanos) {
        if (delayed == null) {
            return;
        }
        dropCompleted(delayed, nowNanos);
        Map<Long, Long> moved = new TreeMap<>();
        busyUntilNanos = Math.max(nowNanos, fixedUntilNanos);
        // a callback computes from the end of one blocking sync until its next request
        long oldResumeNanos = nowNanos;
        long newResumeNanos = nowNanos;
        for (Sync sync : delayed) {
            if (sync.requestNanos > nowNanos) {
                boolean follows = sync.requestNanos >= oldResumeNanos;
                long cpuNanos = sync.requestNanos - (follows ? oldResumeNanos : nowNanos);
                sync.requestNanos =
                        (follows ? newResumeNanos : nowNanos) + SlowedWork.shorten(cpuNanos, sync.cpuFactor, cpuFactor);
            }
            sync.cpuFactor = Math.min(sync.cpuFactor, cpuFactor);
            long oldNanos = sync.doneNanos;
            boolean isSubmitted = sync.ownWork != null || sync.sharedWork != null;
            long newNanos = isSubmitted && !isHung ? move(sync, nowNanos) : submitUnlessHung(sync, nowNanos);
            // syncs that were to complete together still do
            sync.doneNanos = moved.computeIfAbsent(oldNanos, first -> newNanos);
            if (sync.blocks) {
                oldResumeNanos = oldNanos;
                newResumeNanos = sync.doneNanos;
            }
        }
        onMove.accept(nanos -> moved.getOrDefault(nanos, nanos));
    }

    private long move(Sync sync, long nowNanos) {
        long doneNanos = Math.max(sync.requestNanos, busyUntilNanos);
        if (sync.ownWork != null) {
            long savedNanos = sync.ownWork.reschedule(nowNanos, doneNanos, diskFactor);
            refund(shared == null ? savedNanos : 0);
            doneNanos = Math.max(doneNanos, sync.ownWork.endNanos());
        }
        if (shared != null && sync.sharedWork != null) {
            long latencyNanos = SlowedWork.shorten(sync.sharedNanos, sync.sharedFactor, shared.factor());
            doneNanos = Math.max(doneNanos, Math.max(sync.sharedWork.endNanos(), sync.requestNanos + latencyNanos));
            if (sync.doneNanos < SimulatedStorage.HUNG_NANOS) {
                sharedLatencyNanos -= Math.max(0, sync.doneNanos - doneNanos);
            } else {
                // the syncs that a hang releases together must keep their order
                doneNanos++;
            }
            blockedUntilNanos = sync.blocks ? sync.sharedWork.endNanos() : blockedUntilNanos;
        }
        busyUntilNanos = Math.min(sync.doneNanos, doneNanos);
        return busyUntilNanos;
    }
}
