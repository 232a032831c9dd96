package dev.lockstep.kernel;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Runs several node loops ahead. In each round, they independently dispatch a window of events, while the deferrable
 * observers receive the previous round's events in their total order. Global actions are barriers.
 *
 * <p>A window lasts a second, or the shortest delay between the node loops. They then pass on their messages through the
 * {@link Exchange}. {@link MergedLoops} defines the total order.
 */
final class ParallelWindows implements RunAhead {
    /** Threads take node loops in blocks. This many balance the load and still keep neighbours in memory together. */
    private static final int BLOCKS_PER_THREAD = 8;

    private final Simulation simulation;
    private final MergedLoops nodeLoops;
    private final SharedState shared;
    private final long eventLimit;
    private final Workers workers;

    /** The logs of the current and the previous round, one per block of node loops. */
    private ObserverLog[] filling;

    private ObserverLog[] waiting;
    private long dispatchedNanos;
    private long verifiedNanos;
    private long lastRoundEvents = Long.MAX_VALUE;

    ParallelWindows(
            Simulation simulation, MergedLoops nodeLoops, SharedState shared, long eventLimit, Workers workers) {
        this.simulation = simulation;
        this.nodeLoops = nodeLoops;
        this.shared = shared;
        this.eventLimit = eventLimit;
        this.workers = workers;
        int blocks = (int) Math.max(
                1, Math.min(nodeLoops.all().size() - 1, (long) BLOCKS_PER_THREAD * workers.countFor(Long.MAX_VALUE)));
        filling = Stream.generate(ObserverLog::new).limit(blocks).toArray(ObserverLog[]::new);
        waiting = Stream.generate(ObserverLog::new).limit(blocks).toArray(ObserverLog[]::new);
        dispatchedNanos = simulation.nowNanos();
        verifiedNanos = dispatchedNanos;
    }

    @Override
    public long aligned(long timeNanos) {
        return nodeLoops.windowEnd(timeNanos);
    }

    @Override
    public long verifiedNanos() {
        return verifiedNanos;
    }

    @Override
    public boolean advanceTowards(long timeNanos, BooleanSupplier areIndependent) {
        long nextNanos = nodeLoops.nextNanos();
        if (simulation.stopReason() != null || nextNanos > timeNanos) {
            simulation.runUntil(timeNanos);
            return true;
        }
        long barrierNanos = nodeLoops.all().get(0).nextNanos();
        long endNanos = Math.min(timeNanos, barrierNanos - 1);
        if (barrierNanos == nextNanos) {
            settle();
            simulation.stepUntil(nextNanos);
        } else if (areIndependent.getAsBoolean()) {
            nodeLoops.enterWindowOf(nextNanos);
            window(nextNanos, Math.min(endNanos, nodeLoops.windowEnd(nextNanos)));
        } else {
            settle();
            simulation.runUntil(Math.min(endNanos, nodeLoops.windowEnd(nextNanos)));
        }
        return false;
    }

    @Override
    public boolean needsSettling() {
        return true;
    }

    @Override
    public void settle() {
        // the node loops are past these events, so an observer that acts on them needs a sequential run
        runAhead(1, List.of(this::deliverWaiting));
        verifiedNanos = dispatchedNanos;
    }

    private void window(long fromNanos, long untilNanos) {
        long[] events = new long[filling.length];
        List<Runnable> tasks = new ArrayList<>(List.of(this::deliverWaiting));
        for (int block = 0; block < filling.length; block++) {
            int index = block;
            tasks.add(() -> events[index] = runBlock(index, fromNanos, untilNanos));
        }
        runAhead(workers.countFor(lastRoundEvents), tasks);
        lastRoundEvents = Arrays.stream(events).sum();
        shared.position.events += lastRoundEvents;
        shared.position.nowNanos = untilNanos;
        if (shared.position.events >= eventLimit) {
            throw new Aborted(new NeedsOrder("the event limit was reached"));
        }
        endRound(untilNanos);
    }

    /** Runs a block of consecutive node loops in turn, and returns the number of events that they dispatched. */
    private long runBlock(int block, long fromNanos, long untilNanos) {
        long count = nodeLoops.all().size() - 1L;
        Position own = new Position();
        own.events = shared.position.events;
        int end = (int) (1 + count * (block + 1) / filling.length);
        for (int index = (int) (1 + count * block / filling.length); index < end; index++) {
            nodeLoops.receive(index);
            nodeLoops.summarizeTo(index, filling[block].summaries);
            nodeLoops.all().get(index).runAhead(untilNanos, own, eventLimit, filling[block], workers.currentThread());
        }
        filling[block].sort(fromNanos);
        return own.events - shared.position.events;
    }

    private void deliverWaiting() {
        shared.deferred.receiveOn(workers.currentThread(), () -> ObserverLog.deliverMerged(waiting, shared.deferred));
    }

    private void endRound(long untilNanos) {
        ObserverLog[] delivered = waiting;
        waiting = filling;
        filling = delivered;
        verifiedNanos = dispatchedNanos;
        dispatchedNanos = untilNanos;
    }

    private void runAhead(int threads, List<Runnable> tasks) {
        nodeLoops.setRunningAhead(true);
        Aborted.throwIfFailed(workers.run(threads, tasks));
        nodeLoops.setRunningAhead(false);
    }
}
