package dev.lockstep.threads.scheduler;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates {@code synchronized}, {@code wait} and {@code notify}. A running thread records its monitors only in its
 * own list. They are published in the owner table while it is suspended, which is the only time another thread can
 * contend for them.
 */
public final class Monitors {
    /** The length at which {@link #inJdk} is pruned. */
    private static final int MAX_UNCHECKED = 16;

    private final Scheduler scheduler;
    private final Map<Object, GuestThread> owners = new IdentityHashMap<>();
    private final Map<Object, List<GuestThread>> entering = new IdentityHashMap<>();
    private final Map<Object, Deque<GuestThread>> waiting = new IdentityHashMap<>();

    /**
     * The real monitors that JDK methods may hold for the running thread, innermost last. No hook follows such a method, so the JVM is
     * asked whether it has returned.
     */
    private final List<Object> inJdk = new ArrayList<>();

    /** The real monitors of the threads that are suspended in a callback from the JDK. */
    private final Map<GuestThread, List<Object>> heldInJdk = new IdentityHashMap<>();

    Monitors(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Implements the {@code monitorenter} instruction. */
    public void enter(Object monitor) {
        Objects.requireNonNull(monitor);
        GuestThread thread = scheduler.running();
        if (!owners.isEmpty()) {
            awaitRelease(thread, monitor);
        }
        thread.monitors.add(monitor);
    }

    /** Waits until a JDK method can take the real monitor. It counts as held for as long as the method holds it. */
    @SuppressWarnings("ReferenceEquality") // monitors are compared by identity
    public void enterInJdk(Object monitor) {
        if (!owners.isEmpty()) {
            awaitRelease(scheduler.running(), monitor);
        }
        if (inJdk.isEmpty() || inJdk.getLast() != monitor) {
            if (inJdk.size() >= MAX_UNCHECKED) {
                forgetReleasedInJdk();
            }
            inJdk.add(monitor);
        }
    }

    /** Implements the {@code monitorexit} instruction. */
    public void exit(Object monitor) {
        scheduler.requireAlive();
        GuestThread thread = scheduler.running();
        thread.monitors.remove(requireHeld(thread, monitor));
        if (!entering.isEmpty() && !isHeld(monitor)) {
            released(monitor);
        }
    }

    /** Runs code in place of a synchronized method of the JDK. */
    public static <T> T holding(Object monitor, Supplier<T> body) {
        if (!GuestRuntime.isGuestThread()) {
            return body.get();
        }
        Monitors monitors = Incarnation.current().scheduler().monitors();
        monitors.enter(monitor);
        try {
            return body.get();
        } finally {
            monitors.exit(monitor);
        }
    }

    /** Implements {@link Object#wait}. A timeout of 0 waits indefinitely. */
    public void await(Object monitor, long nanos) throws InterruptedException {
        GuestThread thread = scheduler.running();
        requireHeld(thread, monitor);
        if (thread.takeInterrupt()) {
            throw new InterruptedException();
        }
        Deque<GuestThread> waiters = waiting.computeIfAbsent(monitor, key -> new ArrayDeque<>(2));
        waiters.add(thread);
        thread.releasedMonitor = monitor;
        released(monitor);
        scheduler.awaitThreads(nanos == 0 ? Incarnation.NEVER : scheduler.after(nanos));
        boolean wasNotified = !waiters.removeIf(waiter -> waiter.id == thread.id);
        if (!wasNotified && waiters.isEmpty()) {
            waiting.remove(monitor);
        }
        awaitRelease(thread, monitor);
        thread.releasedMonitor = null;
        if (!wasNotified && thread.takeInterrupt()) {
            throw new InterruptedException();
        }
    }

    /** Implements {@link Object#notify} and {@link Object#notifyAll}. */
    public void signal(Object monitor, boolean all) {
        requireHeld(scheduler.running(), monitor);
        wakeWaiters(monitor, all);
    }

    boolean isHeld(Object monitor) {
        return lastIndexOf(scheduler.running().monitors, monitor) >= 0;
    }

    /** Returns the suspended thread that holds the monitor, or null. */
    @Nullable
    GuestThread owner(Object monitor) {
        return owners.get(monitor);
    }

    /** Also called when a thread terminates, with that thread. */
    void wakeWaiters(Object monitor, boolean all) {
        if (!inJdk.isEmpty()) {
            forgetReleasedInJdk();
        }
        Deque<GuestThread> waiters = waiting.isEmpty() ? null : waiting.get(monitor);
        if (waiters != null) {
            do {
                scheduler.wake(waiters.remove());
            } while (all && !waiters.isEmpty());
            if (waiters.isEmpty()) {
                waiting.remove(monitor);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // monitors are compared by identity
    void suspended(GuestThread thread) {
        if (!inJdk.isEmpty()) {
            publishHeldInJdk(thread);
        }
        for (int i = 0; i < thread.monitors.size(); i++) {
            if (thread.monitors.get(i) != thread.releasedMonitor) {
                owners.put(thread.monitors.get(i), thread);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // monitors are compared by identity
    void resumed(GuestThread thread) {
        if (!heldInJdk.isEmpty()) {
            withdrawHeldInJdk(thread);
        }
        for (int i = 0; i < thread.monitors.size(); i++) {
            if (thread.monitors.get(i) != thread.releasedMonitor) {
                owners.remove(thread.monitors.get(i));
            }
        }
    }

    private void publishHeldInJdk(GuestThread thread) {
        forgetReleasedInJdk();
        if (!inJdk.isEmpty()) {
            inJdk.forEach(monitor -> owners.put(monitor, thread));
            heldInJdk.put(thread, List.copyOf(inJdk));
            inJdk.clear();
        }
    }

    private void withdrawHeldInJdk(GuestThread thread) {
        for (Object monitor : Objects.requireNonNullElse(heldInJdk.remove(thread), List.of())) {
            owners.remove(monitor);
            inJdk.add(monitor);
        }
    }

    /** Wakes the contenders late, but before they could run: at the latest when the running thread waits or terminates. */
    private void forgetReleasedInJdk() {
        for (int i = inJdk.size() - 1; i >= 0; i--) {
            Object monitor = inJdk.get(i);
            if (lastIndexOf(inJdk, monitor) != i) {
                inJdk.remove(i);
            } else if (!Thread.holdsLock(monitor)) {
                inJdk.remove(i);
                if (!entering.isEmpty() && !owners.containsKey(monitor) && !isHeld(monitor)) {
                    released(monitor);
                }
            }
        }
    }

    private void awaitRelease(GuestThread thread, Object monitor) {
        while (owners.containsKey(monitor)) {
            List<GuestThread> contenders = entering.computeIfAbsent(monitor, key -> new ArrayList<>(2));
            if (lastIndexOf(contenders, thread) < 0) {
                contenders.add(thread);
            }
            thread.awaited = new Awaited.Monitor(monitor);
            scheduler.awaitThreads(Incarnation.NEVER);
            thread.awaited = null;
        }
    }

    private void released(Object monitor) {
        List<GuestThread> contenders = entering.isEmpty() ? null : entering.remove(monitor);
        if (contenders != null) {
            contenders.forEach(scheduler::wake);
        }
    }

    private static int requireHeld(GuestThread thread, Object monitor) {
        int index = lastIndexOf(thread.monitors, Objects.requireNonNull(monitor));
        if (index < 0) {
            throw new IllegalMonitorStateException("current thread is not owner");
        }
        return index;
    }

    /** Searches by identity, because {@code equals} would run guest code. */
    @SuppressWarnings("ReferenceEquality")
    static int lastIndexOf(List<?> objects, Object wanted) {
        int index = objects.size() - 1;
        while (index >= 0 && objects.get(index) != wanted) {
            index--;
        }
        return index;
    }
}
