package dev.lockstep.threads.scheduler;

import dev.lockstep.hosting.DelegatedCpu;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * What one set of loaded guest classes runs on: it executes one incarnation at a time, and one thread of that. All nodes and runs of a
 * worker share a runtime, and so its compiled code.
 */
public final class GuestRuntime {
    /** The runtime that a thread executes guest code for, unless that thread is a carrier. */
    private static final ThreadLocal<@Nullable GuestRuntime> ENTERED = new ThreadLocal<>();

    /** The initialized classes of the running incarnation, by class id. Rewritten code reads this at each access to a static field. */
    public @Nullable ClassStatics[] statics = new ClassStatics[0];

    /** The loop iterations left until the running thread has to let time pass. */
    public int fuel;

    final Stacks stacks = Stacks.create(this);

    private final ClassLoader loader;
    private final ReentrantLock lock = new ReentrantLock();
    private final Deque<Interrupted> interrupted = new ArrayDeque<>();
    private @Nullable Incarnation incarnation;
    private long accountedCpuNanos;
    private volatile boolean isAbandoned;

    /** A runtime for the classes of a loader. */
    public GuestRuntime(ClassLoader loader) {
        this.loader = loader;
    }

    /** The runtime of the calling guest thread. */
    static GuestRuntime current() {
        GuestRuntime runtime =
                Thread.currentThread() instanceof CarrierStacks.Carrier carrier ? carrier.runtime() : ENTERED.get();
        if (runtime == null) {
            throw notSimulated();
        }
        return runtime;
    }

    /** The incarnation whose code runs now. */
    public Incarnation incarnation() {
        if (incarnation == null) {
            throw notSimulated();
        }
        return incarnation;
    }

    /** The loader of the guest classes. */
    public ClassLoader loader() {
        return loader;
    }

    /** Whether a guest thread got stuck outside the scheduler's control, so that this runtime must not be used again. */
    public boolean isAbandoned() {
        return isAbandoned;
    }

    /**
     * Begins the initializer of a class that all incarnations share. It runs in a throw-away incarnation, so that the one that happens
     * to use the class first is not affected.
     */
    public void beginSharedInitializer() {
        interrupted.push(new Interrupted(incarnation, fuel));
        switchTo(Incarnation.throwAway(this));
        fuel = Scheduler.FUEL;
    }

    /** Returns to the incarnation that {@link #beginSharedInitializer} has interrupted. */
    public void endSharedInitializer() {
        Interrupted outer = interrupted.pop();
        switchTo(outer.incarnation);
        fuel = outer.fuel;
    }

    /** Runs the threads of an incarnation until none is ready. Returns false if the runtime has been abandoned instead. */
    boolean execute(Incarnation next) {
        lock.lock();
        try {
            if (isAbandoned) {
                return false;
            }
            ENTERED.set(this);
            switchTo(next);
            isAbandoned = !stacks.run(next.scheduler);
            return !isAbandoned;
        } finally {
            ENTERED.set(null);
            if (!isAbandoned) {
                switchTo(null);
            }
            lock.unlock();
        }
    }

    /** Attributes the CPU time that carriers have used since the last call to the calling thread. */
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
        statics = next == null ? StaticsTable.NONE : next.staticsTable.initialized();
    }

    private static IllegalStateException notSimulated() {
        return new IllegalStateException(
                "guest code was called by " + Thread.currentThread().getName() + ", which is not a simulated thread");
    }

    private record Interrupted(@Nullable Incarnation incarnation, int fuel) {}
}
