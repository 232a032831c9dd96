package dev.lockstep.kernel;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Runs a single node loop ahead of its deferrable observers. The calling thread dispatches events and fills a ring of small
 * logs, and a second thread delivers each log as soon as it is full. The observers follow closely, so their events are still
 * in the cache and rarely survive a garbage collection.
 *
 * <p>The dispatching thread never waits for a free log: it ends the round if the ring is full. This bounds the heap however
 * slow the observers are, and lets the two tasks run one after the other. A round ends with an empty ring, so between rounds
 * the run is in the same state as on one thread.
 */
final class ObserverPipeline implements RunAhead {
    /** A log is passed on once it has this many entries: enough to amortize waking the second thread. */
    private static final int LOG_ENTRIES = 1 << 11;

    private static final int LOGS = 16;

    /** The number of events between two checks of whether the log is full or the round is overdue. */
    private static final int STEP_EVENTS = 1 << 7;

    private final Simulation simulation;
    private final NodeLoop loop;
    private final DeferredObservers observers;
    private final Workers workers;
    private final ObserverLog[] ring =
            Stream.generate(ObserverLog::new).limit(LOGS).toArray(ObserverLog[]::new);
    private long verifiedNanos;

    // The numbers of logs in the current round: delivered <= filled <= delivered + LOGS.
    private volatile int filled;
    private volatile int delivered;
    private volatile boolean isDispatching;

    ObserverPipeline(Simulation simulation, NodeLoop loop, DeferredObservers observers, Workers workers) {
        this.simulation = simulation;
        this.loop = loop;
        this.observers = observers;
        this.workers = workers;
        this.verifiedNanos = simulation.nowNanos();
    }

    @Override
    public long aligned(long timeNanos) {
        return timeNanos;
    }

    @Override
    public long verifiedNanos() {
        return verifiedNanos;
    }

    @Override
    public boolean advanceTowards(long timeNanos, BooleanSupplier areIndependent) {
        if (simulation.stopReason() != null || loop.nextNanos() > timeNanos) {
            simulation.runUntil(timeNanos);
            return true;
        }
        filled = 0;
        delivered = 0;
        isDispatching = true;
        Aborted.throwIfFailed(
                workers.run(workers.countFor(Long.MAX_VALUE), List.of(() -> dispatch(timeNanos), this::deliver)));
        // more events may be due at this instant
        verifiedNanos = simulation.nowNanos() - 1;
        return false;
    }

    @Override
    public boolean needsSettling() {
        return false;
    }

    @Override
    public void settle() {}

    private void dispatch(long untilNanos) {
        try {
            boolean continues = true;
            for (int index = 0; continues && index - delivered < LOGS; index++) {
                continues = fill(ring[index % LOGS], untilNanos);
                filled = index + 1;
                workers.signal();
            }
        } finally {
            loop.deferTo(null, null);
            isDispatching = false;
            workers.signal();
        }
    }

    /** Dispatches events until a log is full, and returns whether the round may continue. */
    private boolean fill(ObserverLog log, long untilNanos) {
        loop.deferTo(log, workers.currentThread());
        while (log.size() < LOG_ENTRIES) {
            if (simulation.runSome(untilNanos, STEP_EVENTS) || workers.isRoundOverdue()) {
                return false;
            }
        }
        return true;
    }

    private void deliver() {
        for (int index = 0; awaitLog(index); index++) {
            ObserverLog log = ring[index % LOGS];
            observers.receiveOn(workers.currentThread(), () -> log.deliver(observers));
            delivered = index + 1;
        }
    }

    /** Waits for a log to be filled, and returns false if the round has ended without it. */
    private boolean awaitLog(int index) {
        workers.await(() -> index < filled || !isDispatching);
        return index < filled;
    }
}
