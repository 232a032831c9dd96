package dev.lockstep.threads.scheduler;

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
 * Keeps each stack on a pooled platform thread, a carrier. A baton passes between the carriers and the host; only its holder runs, and
 * passing it orders all memory accesses.
 */
final class CarrierStacks implements Stacks {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final Cleaner CLEANER =
            Cleaner.create(task -> new Thread(rootGroup(), task, "lockstep-carrier-cleaner"));
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static final long STACK_BYTES = 1 << 20;
    private static final int MAX_IDLE = 512;

    /** A carrier that waits for anything but the baton for this long is stuck. So is one that runs this long after an interrupt. */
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

    /** Passes the baton to the carrier of a thread, or to the host. */
    private void passTo(@Nullable GuestThread thread) {
        if (thread != null && thread.stack == null) {
            thread.stack = idle.isEmpty() ? newCarrier() : idle.pop();
        }
        Thread next = thread == null ? host : (Thread) thread.stack;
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
                    // a machine that was suspended does not count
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

    /** Outside the group of the program, whose threads {@code mvn exec:java} waits for. */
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

        /** A thread that has not begun gets this carrier again, which saves a context switch. */
        private void executeNext() {
            Scheduler current = Objects.requireNonNull(scheduler);
            current.running().execute();
            idle.push(this);
            passTo(current.next());
        }

        private boolean awaitBaton() {
            while (baton != this && !isRetired) {
                LockSupport.park(CarrierStacks.this);
                var unused = Thread.interrupted();
            }
            return !isRetired;
        }

        private boolean waitsElsewhere() {
            return getState() != State.RUNNABLE && !(LockSupport.getBlocker(this) instanceof CarrierStacks);
        }

        private long cpuNanos() {
            return Math.max(0, THREADS.getThreadCpuTime(getId()));
        }

        private void retire() {
            isRetired = true;
            LockSupport.unpark(this);
        }
    }
}
