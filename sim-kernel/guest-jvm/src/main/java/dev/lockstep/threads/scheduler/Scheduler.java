package dev.lockstep.threads.scheduler;

import dev.lockstep.node.ThreadDelay;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the threads of an incarnation. One thread runs at a time, until it blocks; the next is chosen at random
 * among the runnable threads. Virtual time does not advance while a thread runs, so a thread that computes or polls for
 * a long time is suspended to let time pass.
 */
public final class Scheduler {
    /** The number of loop iterations that count as {@link #SLICE_NANOS} of computation. */
    static final int FUEL = 500_000;

    static final long SLICE_NANOS = 1_000_000;

    /** The cost, in loop iterations, of reading a clock, yielding, or a wait that returns immediately. */
    private static final int POLL_FUEL = 500;

    /** The cost of acquiring a lock, in loop iterations. */
    private static final int LOCK_FUEL = 50;

    /** The cost of a poll once a thread has waited for input for a whole slice. Long busy waits would dominate a run otherwise. */
    private static final int IDLE_POLL_FUEL = 10 * POLL_FUEL;

    /** The further cost if such a thread yields to another, because a switch costs the host far more than a poll. */
    private static final int IDLE_YIELD_FUEL = FUEL / 4;

    private static final int MAX_THREADS = 5_000;

    /** The limit if the latest thread is virtual, and needs no platform thread of the host. */
    private static final int MAX_THREADS_ON_CONTINUATIONS = 50_000;

    static final int MAX_SWITCHES_PER_INSTANT = 200_000;

    /** Threads that switch more often in one instant are probably waiting for a held thread. */
    private static final int MAX_SWITCHES_WHILE_HOLDING = 2_000;

    private final Incarnation incarnation;
    private final Choices choices;
    private final Incarnation.Settings settings;
    private final Contention contention;
    private final Monitors monitors = new Monitors(this);
    private final List<GuestThread> ready = new ArrayList<>();
    private final NavigableSet<GuestThread> sleepers = new TreeSet<>(Scheduler::compareDeadlines);
    private final NavigableMap<Long, GuestThread> alive = new TreeMap<>();

    /** The threads that have blocked on a lock or a join since the last deadlock search. */
    final List<GuestThread> newlyBlocked = new ArrayList<>();

    final HeldThreads held = new HeldThreads(ready);

    /** Null if threads are not preempted at race points. */
    final @Nullable Races races;

    private @Nullable GuestThread running;
    private @Nullable GuestThread inspected;
    private @Nullable GuestThread inspector;
    private long nowNanos;
    private long threadIds;
    private int switches;
    private int virtualThreads;
    private @Nullable GuestThread unfinishedSpinner;
    private boolean hasEnded;
    private boolean usesSockets;
    private boolean isOnBorrowedStack;

    Scheduler(Incarnation incarnation, Choices choices, Incarnation.Settings settings) {
        this.incarnation = incarnation;
        this.choices = choices;
        this.settings = settings;
        contention = new Contention(settings.spinLimitNanos());
        races = settings.preemptOneIn() > 0 ? new Races(this, choices, settings.preemptOneIn()) : null;
    }

    /** Returns the running thread, which is the caller. */
    public GuestThread running() {
        return Objects.requireNonNull(running);
    }

    /** Returns this incarnation's monitors. */
    public Monitors monitors() {
        return monitors;
    }

    /** Returns the node's monotonic time. */
    public long nowNanos() {
        return nowNanos;
    }

    /**
     * Suspends the running thread until an event from outside the process, such as a completed sync or a packet, calls
     * {@link #wake}. A process with such a thread is never considered hung. An interrupt also wakes the thread, so
     * callers must recheck their condition.
     */
    public void block() {
        block(Incarnation.NEVER);
    }

    /** Declares that the process reaches other nodes through sockets, so that input needs a thread that waits for it. */
    public void useSockets() {
        usesSockets = true;
    }

    /** Makes a thread runnable if it is blocked. */
    public void wake(GuestThread thread) {
        if (thread.isBlocked) {
            thread.isBlocked = false;
            if (thread.deadline != Incarnation.NEVER) {
                sleepers.remove(thread);
            }
            makeRunnable(thread);
        }
    }

    private void makeRunnable(GuestThread thread) {
        if (switches > MAX_SWITCHES_WHILE_HOLDING || !held.hold(thread, nowNanos)) {
            ready.add(thread);
        }
    }

    /** Implements {@link dev.lockstep.hosting.ThreadedProcess#follow}. */
    public void follow(List<ThreadDelay> delays) {
        held.delays = delays;
    }

    /** Possibly preempts the running thread. Called before each lock acquisition. */
    public void preemptionPoint() {
        incarnation.runtime.fuel = Math.max(-1, incarnation.runtime.fuel - LOCK_FUEL);
        if (settings.preemptOneIn() > 0
                && !ready.isEmpty()
                && choices.forScheduler(nowNanos).nextInt(settings.preemptOneIn()) == 0
                && (races == null || !CriticalSections.containCaller())) {
            giveWay();
        }
    }

    /** Preempts the running thread, unless it is in a critical section of the JDK. */
    void preemptAtRace() {
        if (!hasEnded && !isOnBorrowedStack && !CriticalSections.containCaller()) {
            // preemption must not bring a correct program closer to the limit on switches
            switches--;
            giveWay();
        }
    }

    boolean hasReadyThreads() {
        return !ready.isEmpty();
    }

    /** Charges the running thread for an operation that a busy-wait loop would repeat. */
    public void poll() {
        incarnation.runtime.fuel -= POLL_FUEL;
        if (incarnation.runtime.fuel < 0) {
            outOfFuel();
        }
    }

    /** Like {@link #poll()}, for reading a clock, which a busy retry with a timeout repeats. */
    public void pollClock() {
        if (running != null) {
            running.spin.recordClockRead();
            if (contention.letsTimePass(nowNanos, switches)) {
                incarnation.runtime.fuel = 0;
            }
        }
        poll();
    }

    /** Like {@link #poll()}, for an operation that shows whether the thread is waiting for input. */
    public void poll(Poll poll) {
        notePoll(poll);
        poll();
    }

    /** Records an operation that shows whether the thread is waiting for input. It is free unless the thread does nothing else. */
    public void notePoll(Poll poll) {
        Spin spin = running().spin;
        spin.record(poll);
        if (spin.isPolling()) {
            incarnation.runtime.fuel = Math.max(-1, incarnation.runtime.fuel - IDLE_POLL_FUEL);
        }
    }

    /**
     * Suspends the running thread for one time slice. A thread that exceeds the spin limit without ever blocking or
     * polling for input fails its node.
     */
    public void outOfFuel() {
        GuestThread thread = running();
        int fuel = FUEL;
        if (!isOnBorrowedStack) {
            thread.spin.addSlice(SLICE_NANOS);
            if (!thread.spin.isPolling()) {
                // it may be spinning until a held thread has run; a thread that polls is excused meanwhile
                held.releaseAll();
            }
            boolean exceeds = thread.spin.exceeds(settings.spinLimitNanos(), threads(), !usesSockets);
            if (exceeds) {
                requireDeadline(thread.spin);
            }
            if (exceeds || thread.spin.hasRetriedForLong()) {
                // the longer limit then takes about as many iterations as the usual one
                fuel /= Spin.TIMED_LIMITS;
            }
            for (long end = ClassLoading.defers(thread.spin.nanos) ? nowNanos : after(SLICE_NANOS); nowNanos < end; ) {
                suspendUntil(end);
            }
        }
        incarnation.runtime.fuel = fuel;
    }

    private void requireDeadline(Spin spin) {
        long limitNanos = settings.spinLimitNanos();
        if (!spin.mayAwaitDeadline(limitNanos)) {
            long spunNanos = Math.max(limitNanos, spin.unexcusedNanos() - SLICE_NANOS);
            throw livelock("spins for more than " + spunNanos / 1_000_000 + " ms of virtual time without waiting"
                    + "; if it would stop by itself, raise spinLimit");
        }
    }

    /**
     * Returns whether a thread has exceeded a limit on busy loops. It has not been reported as a livelock yet, because
     * its loop may be waiting for a deadline.
     */
    private boolean isOverdue(GuestThread thread) {
        return thread.spin.unexcusedNanos() > settings.spinLimitNanos()
                || (thread.spin.nanos > 0 && contention.isOngoing(nowNanos));
    }

    /** Implements {@link Thread#sleep}. */
    public void sleep(long nanos) throws InterruptedException {
        GuestThread thread = running();
        if (nanos == 0) {
            yieldNow();
        }
        for (long end = after(nanos); nowNanos < end && !thread.isInterruptPending; ) {
            awaitThreads(end);
        }
        if (thread.takeInterrupt()) {
            throw new InterruptedException("sleep interrupted");
        }
    }

    void yieldNow() {
        poll(Poll.MEMORY);
        if (!ready.isEmpty()) {
            if (running().spin.hasPolledForLong()) {
                incarnation.runtime.fuel = Math.max(-1, incarnation.runtime.fuel - IDLE_YIELD_FUEL);
            }
            giveWay();
        }
    }

    /** Returns the deadline of a timed wait, which is never {@link Incarnation#NEVER}. */
    long after(long nanos) {
        return nowNanos + Math.min(nanos, Long.MAX_VALUE / 2);
    }

    void block(long deadline) {
        GuestThread thread = running();
        thread.waitsForOutside = true;
        awaitThreads(deadline);
        thread.waitsForOutside = false;
    }

    /** Suspends the running thread until the deadline, or until another thread of this incarnation wakes it. */
    void awaitThreads(long deadline) {
        running().spin.end();
        suspendUntil(deadline);
    }

    private void suspendUntil(long deadline) {
        if (isOnBorrowedStack) {
            throw incarnation.reject("waiting in the initializer of an enum");
        }
        requireAlive();
        GuestThread thread = running();
        thread.isBlocked = true;
        thread.deadline = deadline;
        thread.racePoints = 0;
        thread.blockedNanos = nowNanos;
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
        incarnation.staticsTable.setRunning(thread, false);
        incarnation.runtime.stacks.suspend(this, thread);
        while (thread.isInspected) {
            thread.isInspected = false;
            thread.lastStack = new Throwable().getStackTrace();
            incarnation.runtime.stacks.suspend(this, thread);
        }
        if (thread.recordsFinalStack) {
            thread.finalStack = new Throwable();
        }
        requireAlive();
        monitors.resumed(thread);
        incarnation.staticsTable.setRunning(thread, true);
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

    /**
     * Chooses the next thread to run, or returns null to hand control back to the host. Once the incarnation has ended,
     * returns each thread in turn so that it can unwind.
     */
    @Nullable
    GuestThread next() {
        if (switches > MAX_SWITCHES_WHILE_HOLDING) {
            held.releaseAll();
        }
        if (inspected != null) {
            running = inspected;
            inspected = null;
        } else if (inspector != null) {
            running = inspector;
            inspector = null;
        } else if (hasEnded) {
            running = nextToUnwind();
        } else if (ready.isEmpty()) {
            running = null;
        } else {
            int last = ready.size() - 1;
            running = ready.set(last == 0 ? 0 : choices.forScheduler(nowNanos).nextInt(last + 1), ready.get(last));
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
        int limit = thread.isVirtual && incarnation.runtime.stacks instanceof ContinuationStacks
                ? MAX_THREADS_ON_CONTINUATIONS
                : MAX_THREADS;
        if (running != null && alive.size() - (thread.isVirtual ? 0 : virtualThreads) >= limit) {
            throw incarnation.reject("it has more than " + limit + " threads");
        }
        if (running != null && ++switches > MAX_SWITCHES_PER_INSTANT) {
            throw livelock("and others keep starting threads while no time passes");
        }
        thread.hasStarted = true;
        virtualThreads += thread.isVirtual ? 1 : 0;
        alive.put(thread.id, thread);
        makeRunnable(thread);
    }

    void terminated(GuestThread thread) {
        alive.remove(thread.id);
        virtualThreads -= thread.isVirtual ? 1 : 0;
        monitors.wakeWaiters(thread, true);
    }

    Collection<GuestThread> threads() {
        return alive.values();
    }

    void advanceTo(long monotonicNanos) {
        nowNanos = monotonicNanos;
        switches = 0;
        held.releaseUntil(nowNanos);
        while (!sleepers.isEmpty() && sleepers.first().deadline <= nowNanos) {
            wake(sleepers.first());
        }
    }

    long nextDeadline() {
        long sleeper = sleepers.isEmpty() ? Incarnation.NEVER : sleepers.first().deadline;
        return hasEnded ? Incarnation.NEVER : Math.min(sleeper, held.nextDeadline());
    }

    /** Asks a blocked thread to record its stack trace when the host next runs this incarnation. */
    void inspect(GuestThread thread) {
        thread.isInspected = true;
        inspected = thread;
    }

    /** Returns the stack of another thread. The running thread continues directly afterwards, so the schedule is not affected. */
    StackTraceElement[] stackOf(GuestThread thread) {
        if (thread.stack == null || hasEnded || isOnBorrowedStack || ClassLoading.isInProgress()) {
            return new StackTraceElement[0];
        }
        inspect(thread);
        inspector = running();
        incarnation.runtime.stacks.suspend(this, running());
        return thread.lastStack;
    }

    void end() {
        for (GuestThread thread : threads()) {
            // the running thread has ended the incarnation, and with it its own loop
            if (!hasEnded
                    && unfinishedSpinner == null
                    && (running == null || thread.id != running.id)
                    && isOverdue(thread)) {
                unfinishedSpinner = thread;
                thread.recordsFinalStack = true;
            }
        }
        hasEnded = true;
    }

    /** Returns a thread that was past a limit on busy loops when the incarnation ended, or null. */
    @Nullable
    GuestThread unfinishedSpinner() {
        return unfinishedSpinner;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /** Runs the given thread, as the only thread, on the caller's stack. */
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
