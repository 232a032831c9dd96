package dev.lockstep.threads.scheduler;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An interface added to the guests' copy of {@code AbstractOwnableSynchronizer}, so that deadlock detection can find a
 * lock's owner.
 */
public interface Synchronizer {
    /** Returns the thread that holds this lock exclusively, or null. */
    @Nullable
    GuestThread getExclusiveOwnerThread();

    /** Called after the running thread tries to acquire a read lock. A positive result means success. */
    static void triedReadLock(int result, Synchronizer lock) {
        if (result > 0) {
            GuestThread.currentThread().readLocks.add(lock);
        }
    }

    /** Called when the running thread has released a read lock. */
    static void releasedReadLock(Synchronizer lock) {
        List<Synchronizer> held = GuestThread.currentThread().readLocks;
        int index = Monitors.lastIndexOf(held, lock);
        if (index >= 0) {
            held.remove(index);
        }
    }
}
