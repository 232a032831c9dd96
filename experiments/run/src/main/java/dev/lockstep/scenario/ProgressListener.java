package dev.lockstep.scenario;

import dev.lockstep.node.Internal;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/** Receives progress reports of a run, and may cancel it. */
@FunctionalInterface
public interface ProgressListener {

    /** A listener that ignores all reports. */
    ProgressListener NONE = (nowNanos, endNanos, events) -> {};

    /**
     * Reports the progress of a run.
     *
     * @param nowNanos the current time of the run
     * @param endNanos the time at which the run will end
     * @param events the number of events so far
     */
    void reached(long nowNanos, long endNanos, long events);

    /**
     * Called on the simulation's thread every few thousand events or 50 ms, between reports, so that even a long run can be
     * stopped promptly. The points at which it is called depend on the machine. Throwing a
     * {@link CancellationException} here or in {@link #reached} ends the run without a result.
     */
    default void poll() {}

    /** Like {@link #poll}, with the position of the run. A simulation calls this method, which by default calls that one. */
    @Internal
    default void pollAt(long nowNanos, long endNanos, long events) {
        poll();
    }

    /** Returns a listener that runs this action at every report and poll. */
    @Internal
    static ProgressListener polling(Runnable action) {
        return new ProgressListener() {
            @Override
            public void reached(long nowNanos, long endNanos, long events) {
                action.run();
            }

            @Override
            public void poll() {
                action.run();
            }
        };
    }

    /** Returns a listener that passes the position of every report and poll to {@link #reached} of another. */
    @Internal
    static ProgressListener atEveryPosition(ProgressListener listener) {
        return new ProgressListener() {
            @Override
            public void reached(long nowNanos, long endNanos, long events) {
                listener.reached(nowNanos, endNanos, events);
            }

            @Override
            public void pollAt(long nowNanos, long endNanos, long events) {
                listener.reached(nowNanos, endNanos, events);
            }
        };
    }

    /** Returns a listener that ends the run with a {@link CancellationException} once the condition holds. */
    @Internal
    static ProgressListener cancellingWhen(BooleanSupplier condition) {
        return polling(() -> {
            if (condition.getAsBoolean()) {
                throw new CancellationException("the run was stopped");
            }
        });
    }

    /** Returns a listener that calls another, and cancels the run once the thread that created it is interrupted. */
    @Internal
    static ProgressListener interruptible(ProgressListener listener) {
        return both(cancellingWhen(Thread.currentThread()::isInterrupted), listener);
    }

    /** Returns a listener that calls two others in turn. */
    @Internal
    static ProgressListener both(ProgressListener first, ProgressListener second) {
        return new ProgressListener() {
            @Override
            public void reached(long nowNanos, long endNanos, long events) {
                first.reached(nowNanos, endNanos, events);
                second.reached(nowNanos, endNanos, events);
            }

            @Override
            public void poll() {
                first.poll();
                second.poll();
            }

            @Override
            public void pollAt(long nowNanos, long endNanos, long events) {
                first.pollAt(nowNanos, endNanos, events);
                second.pollAt(nowNanos, endNanos, events);
            }
        };
    }
}
