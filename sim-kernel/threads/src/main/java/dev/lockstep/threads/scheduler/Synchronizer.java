package dev.lockstep.threads.scheduler;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Added to the guests' copy of {@code AbstractOwnableSynchronizer}, so that deadlock detection can see who holds a lock. */
public interface Synchronizer {
    /** The thread that holds this lock exclusively, or null. */
    @Nullable
    GuestThread getExclusiveOwnerThread();

    /** Called when the running thread has tried to take a read lock; a result above 0 is success. */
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
