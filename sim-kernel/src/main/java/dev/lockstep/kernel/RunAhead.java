package dev.lockstep.kernel;

import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Advances a simulation on several threads, optimistically. It works in rounds. In each, the partitions dispatch a window of
 * events independently, while the deferrable observers receive the events of the round before in their total order. Global
 * actions are barriers. Without partitions, only the observers run in parallel.
 *
 * <p>If nothing is thrown, the outcome is that of {@link Simulation#runUntil}. Otherwise parts of the simulation have passed the
 * event that failed, and it is {@linkplain Aborted unusable}: the caller repeats the run, in order from {@link #verifiedNanos}.
 */
@Internal
public final class RunAhead {
    /** A round without partitions: long enough that waking the second thread costs nothing in comparison. */
    private static final int ROUND_EVENTS = 1 << 17;

    /** Threads take partitions in blocks: enough to balance the load, few enough that neighbours in memory stay together. */
    private static final int BLOCKS_PER_THREAD = 8;

    private final Simulation simulation;
    private final EventLoop loop;
    private final SharedState shared;
    private final long eventLimit;
    private final Workers workers;

    /** By block of partitions: the logs of this round, and those of the round before. */
    private ObserverLog[] filling;

    private ObserverLog[] waiting;
    private long dispatchedNanos;
    private long verifiedNanos;
    private long lastRoundEvents = Long.MAX_VALUE;

    /** The threads that a run may use. */
    public interface Workers {
        /** How many to use for a round of about this many events, including the calling thread. */
        int countFor(long events);

        /**
         * Runs tasks on up to this many threads, the first task on the calling one, and waits for them. After a failure, no
         * further task begins.
         *
         * @return what a task threw, or null
         */
        @Nullable
        Throwable run(int threads, List<Runnable> tasks);

        /** The calling thread, as it is passed to {@link Simulation#runningOn}. */
        Object currentThread();
    }

    /** Something was thrown while the simulation ran ahead. */
    public static final class Aborted extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private Aborted(Throwable cause) {
            super(cause);
        }
    }

    /** The cause of an {@link Aborted} that is no failure: the run did something that only works in order. */
    public static final class NeedsOrder extends RuntimeException {
        private static final long serialVersionUID = 1L;

        NeedsOrder(String reason) {
            super(reason);
        }
    }

    RunAhead(Simulation simulation, EventLoop loop, SharedState shared, long eventLimit, Workers workers) {
        this.simulation = simulation;
        this.loop = loop;
        this.shared = shared;
        this.eventLimit = eventLimit;
        this.workers = workers;
        int blocks = (int) Math.max(
                1, Math.min(loop.all().size() - 1, (long) BLOCKS_PER_THREAD * workers.countFor(Long.MAX_VALUE)));
        filling = Stream.generate(ObserverLog::new).limit(blocks).toArray(ObserverLog[]::new);
        waiting = Stream.generate(ObserverLog::new).limit(blocks).toArray(ObserverLog[]::new);
        dispatchedNanos = simulation.nowNanos();
        verifiedNanos = dispatchedNanos;
    }

    /** The first time from this one on at which a call of {@link #advanceTowards} can end without splitting a window. */
    public long aligned(long timeNanos) {
        return loop instanceof Partitions partitions ? partitions.windowEnd(timeNanos) : timeNanos;
    }

    /** The time up to which all events have been dispatched and observed without a failure. */
    public long verifiedNanos() {
        return verifiedNanos;
    }

    /**
     * Dispatches one round of the events up to and including this time. Observers may lag behind until {@link #settle}.
     *
     * @param areIndependent is evaluated after global actions; while it is false, partitions stay in order
     * @return whether it got to that time or the run has stopped
     * @throws Aborted if anything was thrown in the round
     */
    public boolean advanceTowards(long timeNanos, BooleanSupplier areIndependent) {
        if (simulation.stopReason() != null || loop.nextNanos() > timeNanos) {
            simulation.runUntil(timeNanos);
            return true;
        }
        if (loop instanceof Partitions partitions) {
            advance(partitions, timeNanos, areIndependent);
        } else {
            pipeline(timeNanos);
        }
        return false;
    }

    /**
     * Lets the observers catch up, after which the simulation can continue in order.
     *
     * @throws Aborted if one of them throws
     */
    public void settle() {
        run(1, List.of(this::deliverWaiting));
        verifiedNanos = dispatchedNanos;
    }

    private void advance(Partitions partitions, long untilNanos, BooleanSupplier areIndependent) {
        long nextNanos = partitions.nextNanos();
        long barrierNanos = partitions.all().get(0).nextNanos();
        if (barrierNanos == nextNanos) {
            settle();
            simulation.stepUntil(nextNanos);
        } else if (areIndependent.getAsBoolean()) {
            partitions.enterWindowOf(nextNanos);
            window(
                    partitions,
                    nextNanos,
                    Math.min(Math.min(untilNanos, barrierNanos - 1), partitions.windowEnd(nextNanos)));
        } else {
            settle();
            long endNanos = Math.min(untilNanos, barrierNanos - 1);
            simulation.runUntil(Math.min(endNanos, partitions.windowEnd(nextNanos)));
        }
    }

    private void pipeline(long untilNanos) {
        Observers observers = loop.current().observers;
        observers.deferTo(filling[0]);
        run(
                Math.min(2, workers.countFor(ROUND_EVENTS)),
                List.of(() -> simulation.runSome(untilNanos, ROUND_EVENTS), this::deliverWaiting));
        observers.deferTo(null);
        endRound(simulation.nowNanos() - 1);
    }

    private void window(Partitions partitions, long fromNanos, long untilNanos) {
        long[] events = new long[filling.length];
        List<Runnable> tasks = new ArrayList<>(List.of(this::deliverWaiting));
        for (int block = 0; block < filling.length; block++) {
            int index = block;
            tasks.add(() -> events[index] = runBlock(partitions, index, fromNanos, untilNanos));
        }
        partitions.setRunningAhead(true);
        run(workers.countFor(lastRoundEvents), tasks);
        partitions.setRunningAhead(false);
        lastRoundEvents = Arrays.stream(events).sum();
        shared.position.events += lastRoundEvents;
        shared.position.nowNanos = untilNanos;
        if (shared.position.events >= eventLimit) {
            throw new Aborted(new NeedsOrder("the event limit was reached"));
        }
        endRound(untilNanos);
    }

    /** Runs consecutive partitions one after the other, and returns the number of their events. */
    private long runBlock(Partitions partitions, int block, long fromNanos, long untilNanos) {
        long count = partitions.all().size() - 1L;
        Position own = new Position();
        own.events = shared.position.events;
        int end = (int) (1 + count * (block + 1) / filling.length);
        for (int index = (int) (1 + count * block / filling.length); index < end; index++) {
            partitions.receive(index);
            partitions.all().get(index).runAhead(untilNanos, own, eventLimit, filling[block], workers.currentThread());
        }
        filling[block].sort(fromNanos);
        return own.events - shared.position.events;
    }

    private void deliverWaiting() {
        if (loop instanceof Partitions) {
            ObserverLog.deliverMerged(waiting, shared.deferrable);
        } else {
            waiting[0].deliver(shared.deferrable);
        }
    }

    private void endRound(long untilNanos) {
        ObserverLog[] delivered = waiting;
        waiting = filling;
        filling = delivered;
        verifiedNanos = dispatchedNanos;
        dispatchedNanos = untilNanos;
    }

    private void run(int threads, List<Runnable> tasks) {
        Throwable thrown = workers.run(threads, tasks);
        if (thrown != null) {
            throw new Aborted(thrown);
        }
    }
}
