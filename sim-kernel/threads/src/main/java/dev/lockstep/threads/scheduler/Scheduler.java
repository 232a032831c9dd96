package dev.lockstep.threads.scheduler;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which thread of an incarnation runs. One runs at a time, until it waits; the next is chosen at random among the ready ones.
 * Time stands still meanwhile, so a thread that computes or polls for long is suspended to let time pass.
 */
public final class Scheduler {
    /** The loop iterations that count as {@link #SLICE_NANOS} of computing. */
    static final int FUEL = 500_000;

    private static final long SLICE_NANOS = 1_000_000;

    /** Reading a clock, yielding, or a wait that returns at once, in loop iterations. */
    private static final int POLL_FUEL = 500;

    /** Taking a lock, in loop iterations. */
    private static final int LOCK_FUEL = 50;

    private static final int MAX_THREADS = 5_000;
    private static final int MAX_SWITCHES_PER_INSTANT = 200_000;

    private final Incarnation incarnation;
    private final SplittableRandom random;
    private final Incarnation.Settings settings;
    private final Monitors monitors = new Monitors(this);
    private final List<GuestThread> ready = new ArrayList<>();
    private final NavigableSet<GuestThread> sleepers = new TreeSet<>(Scheduler::compareDeadlines);
    private final NavigableMap<Long, GuestThread> alive = new TreeMap<>();

    /** The threads that have begun to wait for a lock or a thread since the last search for a deadlock. */
    final List<GuestThread> newlyBlocked = new ArrayList<>();

    private @Nullable GuestThread running;
    private @Nullable GuestThread inspected;
    private long nowNanos;
    private long threadIds;
    private int switches;
    private boolean hasEnded;
    private boolean isOnBorrowedStack;

    Scheduler(Incarnation incarnation, SplittableRandom random, Incarnation.Settings settings) {
        this.incarnation = incarnation;
        this.random = random;
        this.settings = settings;
    }

    /** The thread that calls this. */
    public GuestThread running() {
        return Objects.requireNonNull(running);
    }

    /** The monitors of this incarnation. */
    public Monitors monitors() {
        return monitors;
    }

    /** The node's monotonic time. */
    public long nowNanos() {
        return nowNanos;
    }

    /** Suspends the running thread until {@link #wake}, which may also come from an interrupt: callers check their condition again. */
    public void block() {
        block(Incarnation.NEVER);
    }

    /** Makes a thread ready if it is blocked. */
    public void wake(GuestThread thread) {
        if (thread.isBlocked) {
            thread.isBlocked = false;
            if (thread.deadline != Incarnation.NEVER) {
                sleepers.remove(thread);
            }
            ready.add(thread);
        }
    }

    /** A point before a lock acquisition, at which the running thread may be preempted. */
    public void preemptionPoint() {
        incarnation.runtime.fuel = Math.max(-1, incarnation.runtime.fuel - LOCK_FUEL);
        if (settings.preemptOneIn() > 0 && !ready.isEmpty() && random.nextInt(settings.preemptOneIn()) == 0) {
            giveWay();
        }
    }

    /** Notes an operation that a busy-waiting thread would repeat. */
    public void poll() {
        incarnation.runtime.fuel -= POLL_FUEL;
        if (incarnation.runtime.fuel < 0) {
            outOfFuel();
        }
    }

    /** Lets a time slice pass. A thread that does this for too long without ever waiting fails its node. */
    public void outOfFuel() {
        GuestThread thread = running();
        if (!isOnBorrowedStack) {
            long spunNanos = thread.spunNanos + SLICE_NANOS;
            if (spunNanos > settings.spinLimitNanos()) {
                throw livelock("spins for more than " + settings.spinLimitNanos() / 1_000_000
                        + " ms of virtual time without waiting");
            }
            for (long end = after(SLICE_NANOS); nowNanos < end; ) {
                block(end);
            }
            thread.spunNanos = spunNanos;
        }
        incarnation.runtime.fuel = FUEL;
    }

    /** As {@link Thread#sleep}. */
    public void sleep(long nanos) throws InterruptedException {
        GuestThread thread = running();
        if (nanos == 0) {
            yieldNow();
        }
        for (long end = after(nanos); nowNanos < end && !thread.isInterruptPending; ) {
            block(end);
        }
        if (thread.takeInterrupt()) {
            throw new InterruptedException("sleep interrupted");
        }
    }

    void yieldNow() {
        poll();
        if (!ready.isEmpty()) {
            giveWay();
        }
    }

    /** The deadline of a timed wait, which is never {@link Incarnation#NEVER}. */
    long after(long nanos) {
        return nowNanos + Math.min(nanos, Long.MAX_VALUE / 2);
    }

    void block(long deadline) {
        if (isOnBorrowedStack) {
            throw incarnation.reject("waiting in the initializer of an enum");
        }
        requireAlive();
        GuestThread thread = running();
        thread.isBlocked = true;
        thread.deadline = deadline;
        thread.spunNanos = 0;
        if (deadline != Incarnation.NEVER) {
            sleepers.add(thread);
        } else if (thread.awaited != null) {
            newlyBlocked.add(thread);
        }
        suspend(thread, FUEL);
    }

    private void giveWay() {
        if (!isOnBorrowedStack) {
            requireAlive();
            ready.add(running());
            suspend(running(), incarnation.runtime.fuel);
        }
    }

    private void suspend(GuestThread thread, int fuelAfterwards) {
        if (++switches > MAX_SWITCHES_PER_INSTANT) {
            throw livelock("and others keep waking each other while no time passes");
        }
        monitors.suspended(thread);
        incarnation.runtime.stacks.suspend(this, thread);
        while (thread.isInspected) {
            thread.isInspected = false;
            thread.lastStack = new Throwable().getStackTrace();
            incarnation.runtime.stacks.suspend(this, thread);
        }
        requireAlive();
        monitors.resumed(thread);
        incarnation.runtime.fuel = fuelAfterwards;
    }

    private Error livelock(String what) {
        return incarnation.fail(new Livelock(running(), what));
    }

    void requireAlive() {
        if (hasEnded) {
            throw Incarnation.KILLED;
        }
    }

    /** Chooses the thread to run next, or returns null to hand control back to the host. After the end, each one gets to unwind. */
    @Nullable
    GuestThread next() {
        if (inspected != null) {
            running = inspected;
            inspected = null;
        } else if (hasEnded) {
            running = nextToUnwind();
        } else if (ready.isEmpty()) {
            running = null;
        } else {
            int last = ready.size() - 1;
            running = ready.set(last == 0 ? 0 : random.nextInt(last + 1), ready.get(last));
            ready.remove(last);
            incarnation.runtime.fuel = FUEL;
        }
        return running;
    }

    private @Nullable GuestThread nextToUnwind() {
        while (!alive.isEmpty()) {
            GuestThread thread = alive.pollFirstEntry().getValue();
            if (thread.stack != null) {
                return thread;
            }
        }
        return null;
    }

    long newThreadId() {
        return ++threadIds;
    }

    void start(GuestThread thread) {
        if (isOnBorrowedStack) {
            throw incarnation.reject("starting a thread in the initializer of an enum");
        }
        if (running != null && alive.size() >= MAX_THREADS) {
            throw incarnation.reject("it has more than " + MAX_THREADS + " threads");
        }
        if (running != null && ++switches > MAX_SWITCHES_PER_INSTANT) {
            throw livelock("and others keep starting threads while no time passes");
        }
        thread.hasStarted = true;
        alive.put(thread.id, thread);
        ready.add(thread);
    }

    void terminated(GuestThread thread) {
        alive.remove(thread.id);
        monitors.wakeWaiters(thread, true);
    }

    Collection<GuestThread> threads() {
        return alive.values();
    }

    void advanceTo(long monotonicNanos) {
        nowNanos = monotonicNanos;
        switches = 0;
        while (!sleepers.isEmpty() && sleepers.first().deadline <= nowNanos) {
            wake(sleepers.first());
        }
    }

    long nextDeadline() {
        return sleepers.isEmpty() || hasEnded ? Incarnation.NEVER : sleepers.first().deadline;
    }

    /** Lets a blocked thread record its stack when the host next runs this incarnation. */
    void inspect(GuestThread thread) {
        thread.isInspected = true;
        inspected = thread;
    }

    void end() {
        hasEnded = true;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Makes the caller's stack that of the only thread. */
    void borrowStack(GuestThread thread) {
        running = thread;
        isOnBorrowedStack = true;
    }

    boolean isOnBorrowedStack() {
        return isOnBorrowedStack;
    }

    private static int compareDeadlines(GuestThread left, GuestThread right) {
        return left.deadline != right.deadline
                ? Long.compare(left.deadline, right.deadline)
                : Long.compare(left.id, right.id);
    }
}
