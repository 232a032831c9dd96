package dev.lockstep.threads.scheduler;

import dev.lockstep.check.InvariantViolation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds a cycle of threads that wait for each other's monitors, locks or termination without a timeout. */
final class Deadlocks {
    private static final String CHECK = "deadlock";

    private final Incarnation incarnation;
    private final List<GuestThread> path = new ArrayList<>();
    private final Set<Long> visited = new HashSet<>();

    private Deadlocks(Incarnation incarnation) {
        this.incarnation = incarnation;
    }

    /**
     * Searches from the threads that have blocked since the last search, since any new cycle must contain one of them.
     * All threads must be blocked.
     */
    static @Nullable InvariantViolation find(Incarnation incarnation) {
        List<GuestThread> blocked = incarnation.scheduler.newlyBlocked;
        if (blocked.isEmpty()) {
            return null;
        }
        Deadlocks search = new Deadlocks(incarnation);
        List<GuestThread> cycle = List.of();
        for (int i = 0; i < blocked.size() && cycle.isEmpty(); i++) {
            cycle = search.cycleFrom(blocked.get(i));
        }
        blocked.clear();
        return cycle.isEmpty() ? null : search.describe(cycle);
    }

    private List<GuestThread> cycleFrom(GuestThread thread) {
        if (!visited.add(thread.id)) {
            int start = Monitors.lastIndexOf(path, thread);
            return start < 0 ? List.of() : List.copyOf(path.subList(start, path.size()));
        }
        path.add(thread);
        for (GuestThread owner : ownersAwaitedBy(thread)) {
            List<GuestThread> cycle = cycleFrom(owner);
            if (!cycle.isEmpty()) {
                return cycle;
            }
        }
        path.removeLast();
        return List.of();
    }

    private List<GuestThread> ownersAwaitedBy(GuestThread thread) {
        if (!thread.isBlocked || thread.deadline != Incarnation.NEVER) {
            return List.of();
        }
        GuestThread owner = null;
        if (thread.awaited instanceof Awaited.Monitor monitor) {
            owner = incarnation.scheduler.monitors().owner(monitor.object());
        } else if (thread.awaited instanceof Awaited.Termination termination) {
            // Thread.currentThread().join() is how a main method waits forever on purpose
            boolean isIdle =
                    termination.thread().id == thread.id && thread.getName().equals("main");
            owner = isIdle ? null : termination.thread();
        } else if (thread.awaited instanceof Awaited.Lock lock) {
            owner = lock.synchronizer().getExclusiveOwnerThread();
            if (owner == null) {
                return readers(lock.synchronizer());
            }
        }
        // a lock that is not reentrant may be released by another thread
        return owner == null || (owner.id == thread.id && thread.awaited instanceof Awaited.Lock)
                ? List.of()
                : List.of(owner);
    }

    /**
     * Returns the threads that hold the read lock. Returns none if any waiter has a timeout, since it may be the writer
     * that the readers are queued behind.
     */
    @SuppressWarnings("ReferenceEquality") // locks are compared by identity
    private List<GuestThread> readers(Synchronizer lock) {
        List<GuestThread> readers = new ArrayList<>();
        if (!lock.getClass().getName().contains("ReentrantReadWriteLock")) {
            return readers;
        }
        for (GuestThread thread : incarnation.scheduler.threads()) {
            if (thread.awaited instanceof Awaited.Lock other
                    && other.synchronizer() == lock
                    && thread.deadline != Incarnation.NEVER) {
                return List.of();
            }
            if (Monitors.lastIndexOf(thread.readLocks, lock) >= 0) {
                readers.add(thread);
            }
        }
        return readers;
    }

    private InvariantViolation describe(List<GuestThread> cycle) {
        StringBuilder text = new StringBuilder(incarnation.name() + " has "
                + (cycle.size() == 1
                        ? "a thread that waits for itself"
                        : cycle.size() + " threads that wait for each other"));
        SortedSet<String> sites = new TreeSet<>();
        for (int i = 0; i < cycle.size(); i++) {
            GuestThread thread = cycle.get(i);
            StackTraceElement[] stack = incarnation.stackOf(thread);
            sites.add(CallSites.innermostMethod(stack));
            text.append("\n  \"")
                    .append(thread.getName())
                    .append("\" waits for ")
                    .append(describe(thread.awaited))
                    .append(" \"")
                    .append(cycle.get((i + 1) % cycle.size()).getName())
                    .append('"')
                    .append(CallSites.format(stack));
        }
        return new InvariantViolation(CHECK, text.toString())
                .rule(String.join(" / ", sites))
                .nodes(incarnation.node());
    }

    private static String describe(@Nullable Awaited awaited) {
        if (awaited instanceof Awaited.Monitor monitor) {
            Object object = monitor.object();
            if (object instanceof ClassStatics statics) {
                return "the initialization of " + statics.className() + " by";
            }
            return "the monitor of " + (object instanceof Class<?> type ? type : "a " + nameOf(object)) + ", held by";
        }
        if (awaited instanceof Awaited.Lock lock) {
            boolean isRead = lock.synchronizer().getExclusiveOwnerThread() == null;
            return "a " + nameOf(lock.synchronizer()).replaceAll("\\$\\w*Sync$", "") + ", held "
                    + (isRead ? "for reading by" : "by");
        }
        return "the end of";
    }

    private static String nameOf(Object object) {
        return object.getClass().getName().replace(CallSites.COPY_PREFIX, "");
    }
}
