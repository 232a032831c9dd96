package dev.lockstep.threads.scheduler;

import dev.lockstep.hosting.DebugAgent;
import dev.lockstep.hosting.DelegatedCpu;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.lang.ref.Cleaner;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs each simulated thread on a pooled platform thread, called a carrier. The carriers and the host pass a baton:
 * only its holder runs, and each handoff establishes a happens-before edge.
 */
final class CarrierStacks implements Stacks, DelegatedCpu.Handoff {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final Cleaner CLEANER =
            Cleaner.create(task -> new Thread(rootGroup(), task, "lockstep-carrier-cleaner"));
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final long STACK_BYTES = 1 << 20;
    private static final int MAX_IDLE = 512;

    /**
     * A carrier is considered stuck if it blocks on anything other than the baton for this long, or keeps running this
     * long after the host is interrupted.
     */
    private static final int STUCK_SECONDS = 10;

    /** Weak, so that idle carriers do not keep the guest classes loaded. */
    private final WeakReference<GuestRuntime> runtime;

    private final List<Carrier> carriers = new ArrayList<>();
    private final Deque<Carrier> idle = new ArrayDeque<>();
    private long retiredCpuNanos;
    private @Nullable Scheduler scheduler;
    private Thread host = Thread.currentThread();
    private volatile @Nullable Thread baton;
    private StackTraceElement[] stuckAt = {};

    CarrierStacks(GuestRuntime runtime) {
        this.runtime = new WeakReference<>(runtime);
        CLEANER.register(runtime, () -> carriers.forEach(Carrier::retire));
    }

    @Override
    public boolean run(Scheduler next) {
        GuestThread first = next.next();
        if (first == null) {
            return true;
        }
        scheduler = next;
        host = Thread.currentThread();
        passTo(first);
        if (!awaitReturn()) {
            return false;
        }
        scheduler = null;
        return true;
    }

    @Override
    public void suspend(Scheduler current, GuestThread thread) {
        Carrier carrier = (Carrier) Thread.currentThread();
        passTo(current.next());
        carrier.awaitBaton();
    }

    @Override
    public long carrierCpuNanos() {
        while (idle.size() > MAX_IDLE) {
            Carrier surplus = idle.removeLast();
            retiredCpuNanos += surplus.cpuNanos();
            carriers.remove(surplus);
            surplus.retire();
        }
        long total = retiredCpuNanos;
        for (Carrier carrier : carriers) {
            total += carrier.cpuNanos();
        }
        return total;
    }

    @Override
    public StackTraceElement[] stuckAt() {
        return stuckAt;
    }

    @Override
    public @Nullable Thread worker() {
        return baton;
    }

    /** Passes the baton to the carrier of a thread, or to the host. */
    private void passTo(@Nullable GuestThread thread) {
        if (thread != null && thread.stack == null) {
            thread.stack = idle.isEmpty() ? newCarrier() : idle.pop();
        }
        Thread next = thread == null ? host : (Thread) thread.stack;
        if (thread != null && next instanceof Carrier carrier && DebugAgent.isLoaded()) {
            // debuggers show only the carrier, and the nodes share their classes
            carrier.setName(thread.incarnation.name() + ": " + thread.getName());
        }
        baton = next;
        if (next != Thread.currentThread()) {
            LockSupport.unpark(next);
        }
    }

    private Carrier newCarrier() {
        Carrier carrier = new Carrier();
        carrier.start();
        carriers.add(carrier);
        return carrier;
    }

    private boolean awaitReturn() {
        boolean wasInterrupted = false;
        long stuckNanos = 0;
        try {
            while (baton != host) {
                long before = System.nanoTime();
                LockSupport.parkNanos(this, TimeUnit.SECONDS.toNanos(1));
                wasInterrupted |= Thread.interrupted();
                if (baton instanceof Carrier holder && (wasInterrupted || holder.waitsElsewhere())) {
                    // cap each interval, so that time during which the machine was suspended does not count
                    stuckNanos += Math.min(System.nanoTime() - before, TimeUnit.SECONDS.toNanos(1));
                    if (stuckNanos >= TimeUnit.SECONDS.toNanos(STUCK_SECONDS)) {
                        stuckAt = holder.getStackTrace();
                        return false;
                    }
                } else {
                    stuckNanos = 0;
                }
            }
            return true;
        } finally {
            if (wasInterrupted) {
                host.interrupt();
            }
        }
    }

    /**
     * Returns the root thread group. Carriers must be outside the program's group, because {@code mvn exec:java} waits
     * for that group's threads.
     */
    private static ThreadGroup rootGroup() {
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        while (group.getParent() != null) {
            group = group.getParent();
        }
        return group;
    }

    /** A platform thread that executes one simulated thread after another. */
    final class Carrier extends Thread implements DelegatedCpu.Delegate {
        private volatile boolean isRetired;

        private Carrier() {
            super(rootGroup(), null, "lockstep-carrier-" + NAMES.incrementAndGet(), STACK_BYTES, false);
            setDaemon(true);
            setContextClassLoader(null);
        }

        @Nullable
        GuestRuntime runtime() {
            return runtime.get();
        }

        @Override
        public Thread principal() {
            return host;
        }

        @Override
        public void run() {
            while (awaitBaton()) {
                executeNext();
            }
        }

        /**
         * Runs one thread to completion. If the next thread has not started yet, it reuses this carrier, which saves a
         * context switch.
         */
        private void executeNext() {
            Scheduler current = Objects.requireNonNull(scheduler);
            current.running().execute();
            idle.push(this);
            passTo(current.next());
        }

        private boolean awaitBaton() {
            while (baton != this && !isRetired) {
                LockSupport.park(CarrierStacks.this);
                var _ = Thread.interrupted();
            }
            return !isRetired;
        }

        private boolean waitsElsewhere() {
            return getState() != State.RUNNABLE
                    && !(LockSupport.getBlocker(this) instanceof CarrierStacks)
                    && !DebugAgent.isLoaded();
        }

        private long cpuNanos() {
            return Math.max(0, THREADS.getThreadCpuTime(threadId()));
        }

        private void retire() {
            isRetired = true;
            LockSupport.unpark(this);
        }
    }
}
