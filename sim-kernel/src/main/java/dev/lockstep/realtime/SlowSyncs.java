package dev.lockstep.realtime;

import dev.lockstep.machine.SimulatedStorage;
import dev.lockstep.realtime.InboxItem.Envelope;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongUnaryOperator;

/** Waits for the modeled syncs of one node, and completes them earlier if a slowdown of its disk ends meanwhile. */
final class SlowSyncs {

    /** How often a thread that a fault has blocked checks whether the fault has ended. */
    static final long POLL_NANOS = 2_000_000;

    private final RunState run;
    private final ActorContext.DelayedInbox inbox;
    private final ArrayDeque<Completion> pending = new ArrayDeque<>();
    private final Set<Envelope> replaced = Collections.newSetFromMap(new IdentityHashMap<>(0));
    private volatile double requestedFactor = 1;
    private double factor = 1;
    private long blockedUntilNanos;

    private record Completion(long atNanos, Envelope envelope) {}

    SlowSyncs(RunState run, ActorContext.DelayedInbox inbox) {
        this.run = run;
        this.inbox = inbox;
    }

    /** Sets the factor for {@link #applyFactor}. Thread-safe. */
    void requestFactor(double requested) {
        requestedFactor = requested;
    }

    void applyFactor(SimulatedStorage storage) {
        if (factor != requestedFactor) {
            factor = requestedFactor;
            storage.setDiskFactor(factor);
            storage.faultsChanged(run.clock().nowNanos(), 1);
        }
    }

    void blockUntil(long timeNanos, SimulatedStorage storage) {
        long startNanos = run.clock().nowNanos();
        blockedUntilNanos = timeNanos;
        long leftNanos = timeNanos - startNanos;
        while (leftNanos > 0 && !run.termination().isOver()) {
            LockSupport.parkNanos(this, factor > 1 ? Math.min(leftNanos, POLL_NANOS) : leftNanos);
            applyFactor(storage);
            leftNanos = blockedUntilNanos - run.clock().nowNanos();
        }
        run.syncTimes().add(blockedUntilNanos - startNanos);
    }

    void completeAt(long atNanos, Envelope envelope) {
        if (factor > 1) {
            while (!pending.isEmpty()
                    && pending.element().atNanos <= run.clock().nowNanos()) {
                pending.remove();
            }
            pending.add(new Completion(atNanos, envelope));
        }
        inbox.addAt(atNanos, envelope);
    }

    void move(LongUnaryOperator newTime) {
        blockedUntilNanos = newTime.applyAsLong(blockedUntilNanos);
        for (int left = pending.size(); left > 0; left--) {
            Completion completion = pending.remove();
            long atNanos = newTime.applyAsLong(completion.atNanos);
            if (atNanos != completion.atNanos) {
                Envelope old = completion.envelope;
                replaced.add(old);
                completion = new Completion(atNanos, new Envelope(old.from(), old.message(), old.incarnation()));
                inbox.addAt(atNanos, completion.envelope);
            }
            pending.add(completion);
        }
    }

    /** Returns whether an arriving message is a completion that was moved, and must be discarded. */
    boolean takeReplaced(Envelope envelope) {
        return !replaced.isEmpty() && replaced.remove(envelope);
    }
}
