package dev.lockstep.threads.scheduler;

import dev.lockstep.hosting.DelegatedCpu;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The execution context for one set of loaded guest classes. It runs one thread of one incarnation at a time. All nodes
 * and runs of a worker share a runtime, and therefore its JIT-compiled code.
 */
public final class GuestRuntime {
    /** The runtime whose guest code the current thread is executing. Not used on carriers. */
    private static final ThreadLocal<@Nullable GuestRuntime> ENTERED = new ThreadLocal<>();

    /**
     * A cache of {@link #ENTERED}, which every clock reading and thread-local access of a guest consults. Races are harmless, because a
     * thread accepts only an entry with its own id, which no other thread writes.
     */
    private static final @Nullable GuestRuntime[] BY_THREAD = new GuestRuntime[1024];

    /** The initialized classes of the running incarnation, by class id. Rewritten code reads this at each access to a static field. */
    public @Nullable ClassStatics[] statics = new ClassStatics[0];

    /** The number of loop iterations left before the running thread must let virtual time advance. */
    public int fuel;

    /** Preempts the threads of the running incarnation at race points; null if they are not preempted there. */
    public @Nullable Races races;

    final Stacks stacks = Stacks.create(this);

    private final ClassLoader loader;
    private final ReentrantLock lock = new ReentrantLock();
    private final Deque<Interrupted> interrupted = new ArrayDeque<>();
    private @Nullable Incarnation incarnation;
    private long hostThreadId;
    private long accountedCpuNanos;
    private volatile boolean isAbandoned;
    private volatile boolean isRetired;

    /** Creates a runtime for the classes of the given loader. */
    public GuestRuntime(ClassLoader loader) {
        this.loader = loader;
    }

    /** Returns the runtime of the calling guest thread. */
    static GuestRuntime current() {
        GuestRuntime runtime = ofCallingThread();
        if (runtime == null) {
            throw notSimulated();
        }
        return runtime;
    }

    /** Returns whether the calling thread is running an incarnation. */
    public static boolean isGuestThread() {
        GuestRuntime runtime = ofCallingThread();
        return runtime != null && runtime.incarnation != null;
    }

    private static @Nullable GuestRuntime ofCallingThread() {
        Thread thread = Thread.currentThread();
        if (thread instanceof CarrierStacks.Carrier carrier) {
            return carrier.runtime();
        }
        GuestRuntime cached = BY_THREAD[slotOf(thread)];
        return cached != null && cached.hostThreadId == thread.threadId() ? cached : ENTERED.get();
    }

    private static int slotOf(Thread thread) {
        return (int) thread.threadId() & (BY_THREAD.length - 1);
    }

    /** Returns the running incarnation. */
    public Incarnation incarnation() {
        if (incarnation == null) {
            throw notSimulated();
        }
        return incarnation;
    }

    /** Returns the loader of the guest classes. */
    public ClassLoader loader() {
        return loader;
    }

    /**
     * Returns whether a guest thread got stuck outside the scheduler's control, in which case this runtime must not be
     * used again.
     */
    public boolean isAbandoned() {
        return isAbandoned;
    }

    /** Asks that no further incarnation use this runtime, so that its classes can be unloaded. The present ones keep running. */
    public void retire() {
        isRetired = true;
    }

    /** Returns whether a new incarnation may use this runtime. */
    public boolean isReusable() {
        return !isAbandoned && !isRetired;
    }

    /**
     * Enters the initializer of a class that all incarnations share. The initializer runs in a throwaway incarnation,
     * so that it does not affect the incarnation that happens to use the class first.
     */
    public void beginSharedInitializer() {
        interrupted.push(new Interrupted(incarnation, fuel));
        switchTo(Incarnation.throwAway(this));
        fuel = Scheduler.FUEL;
    }

    /** Switches back to the incarnation that {@link #beginSharedInitializer} suspended. */
    public void endSharedInitializer() {
        Interrupted outer = interrupted.pop();
        switchTo(outer.incarnation);
        fuel = outer.fuel;
    }

    /** Runs an incarnation's threads until none is runnable. Returns false if the runtime has been abandoned. */
    boolean execute(Incarnation next) {
        lock.lock();
        try {
            if (isAbandoned) {
                return false;
            }
            ENTERED.set(this);
            hostThreadId = Thread.currentThread().threadId();
            BY_THREAD[slotOf(Thread.currentThread())] = this;
            switchTo(next);
            isAbandoned = !stacks.run(next.scheduler);
            return !isAbandoned;
        } finally {
            ENTERED.set(null);
            hostThreadId = 0;
            BY_THREAD[slotOf(Thread.currentThread())] = null;
            if (!isAbandoned) {
                switchTo(null);
            }
            lock.unlock();
        }
    }

    /** Charges the calling thread with the CPU time that the carriers have used since the last call. */
    void accountCpu() {
        lock.lock();
        try {
            long total = stacks.carrierCpuNanos();
            DelegatedCpu.add(total - accountedCpuNanos);
            accountedCpuNanos = total;
        } finally {
            lock.unlock();
        }
    }

    private void switchTo(@Nullable Incarnation next) {
        incarnation = next;
        races = next == null ? null : next.scheduler.races;
        statics = next == null ? StaticsTable.NONE : next.staticsTable.initialized();
    }

    private static IllegalStateException notSimulated() {
        return new IllegalStateException(
                "guest code was called by " + Thread.currentThread().getName() + ", which is not a simulated thread");
    }

    private record Interrupted(@Nullable Incarnation incarnation, int fuel) {}
}
