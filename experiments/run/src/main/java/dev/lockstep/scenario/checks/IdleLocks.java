package dev.lockstep.scenario.checks;

import dev.lockstep.check.Undecided;
import dev.lockstep.scenario.MutualExclusion;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the locks of one group that have stopped changing hands, and so exclude trivially. No event shows that a node waits, so such a
 * lock leaves the check undecided, and never fails it.
 */
final class IdleLocks {

    /** Leadership may move when a fault begins, and again when it ends. */
    private static final int HANDOVERS_PER_FAULT = 2;

    /** With more locks than this that no node took twice, locks stand for items of work. */
    private static final int MAX_STANDING_LOCKS = 10;

    private final int group;
    private final long limitNanos;
    private final FaultHistory faults;
    private final Suspicions suspicions;
    private final Map<String, Usage> locks = new TreeMap<>();
    private final BitSet down = new BitSet();

    private record Awaited(int group, String lock) {}

    private static final class Usage {
        private final BitSet holders = new BitSet();
        private boolean isReused;
        private boolean hasChangedHands;
        private boolean isHeld;
        private boolean isReleased;
        private boolean isFinished;
        private long movedNanos;
        private long freedNanos;
        private long firstReleaseNanos = Long.MAX_VALUE;
        private long releases;
    }

    IdleLocks(int group, Duration timeScale, FaultHistory faults, Suspicions suspicions) {
        this.group = group;
        this.limitNanos =
                Math.min(timeScale.toNanos(), suspicions.originalDuration().toNanos() / 2);
        this.faults = faults;
        this.suspicions = suspicions;
    }

    /** Records a grant. One to the previous holder counts only if no other former holder is running. */
    void granted(String name, int node, boolean isHandover, long timeNanos) {
        Usage lock = locks.computeIfAbsent(name, absent -> new Usage());
        lock.isReused |= lock.holders.get(node);
        lock.holders.set(node);
        lock.hasChangedHands |= isHandover;
        lock.isHeld = true;
        lock.isFinished = false;
        if (isHandover || running(lock) == 1) {
            lock.movedNanos = timeNanos;
            clear(name, timeNanos);
        }
    }

    /** Records the end of a hold, by a release or with the holder's process. */
    void freed(String name, boolean isReleased, long timeNanos) {
        Usage lock = locks.computeIfAbsent(name, absent -> new Usage());
        lock.isHeld = false;
        lock.isReleased = isReleased;
        lock.freedNanos = timeNanos;
        if (isReleased) {
            lock.releases++;
            lock.firstReleaseNanos = Math.min(lock.firstReleaseNanos, timeNanos);
        }
    }

    void started(int node) {
        down.clear(node);
    }

    /** A lock is finished if its last user exits soon after releasing it. A later exit may have ended a wait. */
    void exited(int node, long timeNanos) {
        down.set(node);
        locks.forEach((name, lock) -> {
            if (running(lock) == 0 && lock.isReleased && timeNanos - lock.freedNanos <= limitNanos) {
                lock.isFinished = true;
                clear(name, timeNanos);
            }
        });
    }

    private long running(Usage lock) {
        return lock.holders.stream().filter(node -> !down.get(node)).count();
    }

    private void clear(String name, long timeNanos) {
        if (suspicions.isBeyondOriginal(timeNanos)) {
            suspicions.clear(new Awaited(group, name), timeNanos);
        }
    }

    /** Raises a suspicion if any lock is idle. */
    void finish(long endNanos) {
        boolean areItems = locks.values().stream().filter(IdleLocks::isUsedOnce).count() > MAX_STANDING_LOCKS;
        List<Map.Entry<String, Usage>> idle = locks.entrySet().stream()
                .filter(lock -> !(areItems && isUsedOnce(lock.getValue())))
                .filter(lock -> suspicions.isRepeat()
                        ? suspicions.awaits(new Awaited(group, lock.getKey()))
                        : isIdle(lock.getValue(), endNanos))
                .toList();
        if (idle.isEmpty()) {
            return;
        }
        String lock = MutualExclusionCheck.describe(idle.get(0).getKey());
        Usage first = idle.get(0).getValue();
        String reason = lock + (idle.size() > 1 ? ", one of " + idle.size() + " idle locks," : "")
                + " has not changed hands since " + ApplicationChecks.time(first.movedNanos)
                + (first.isHeld ? ", and is still held" : ", although it is free")
                + "; if no node waits for it, let its users exit or keep competing";
        suspicions.raise(
                new Undecided(MutualExclusion.NAME, lock, 0, reason),
                suspicions.fullLength(),
                idle.stream().map(each -> new Awaited(group, each.getKey())).toList());
    }

    private static boolean isUsedOnce(Usage lock) {
        return !lock.isReused && !lock.isHeld;
    }

    private boolean isIdle(Usage lock, long endNanos) {
        return endNanos - lock.movedNanos > limitNanos
                && !(lock.isFinished && running(lock) == 0)
                && !isLeadership(lock);
    }

    /** Returns whether a later holder has the lock, and earlier faults account for all of its releases. */
    private boolean isLeadership(Usage lock) {
        return lock.isHeld
                && lock.hasChangedHands
                && (lock.releases == 0
                        || (faults.startsBefore(lock.firstReleaseNanos + 1)
                                        .findAny()
                                        .isPresent()
                                && lock.releases
                                        <= HANDOVERS_PER_FAULT
                                                * faults.startsBefore(lock.freedNanos + 1)
                                                        .count()));
    }
}
