package dev.lockstep.scenario;

import dev.lockstep.node.Internal;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/** Receives progress reports of a run, and may cancel it. */
@FunctionalInterface
public interface ProgressListener {

    /** Nobody wants to know. */
    ProgressListener NONE = (nowNanos, endNanos, events) -> {};

    /**
     * Takes note.
     *
     * @param nowNanos virtual time of the run
     * @param endNanos virtual time at which it will end
     * @param events number of events so far
     */
    void reached(long nowNanos, long endNanos, long events);

    /**
     * Called between the reports of a simulation, every few thousand events and on its thread, so that it can be stopped promptly
     * however long it is. When that happens depends on the machine. A {@link CancellationException} thrown here or by
     * {@link #reached} ends the run without a result.
     */
    default void poll() {}

    /** A listener that runs this action at every report and poll. */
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

    /** A listener that ends the run with a {@link CancellationException} once the condition holds. */
    @Internal
    static ProgressListener cancellingWhen(BooleanSupplier condition) {
        return polling(() -> {
            if (condition.getAsBoolean()) {
                throw new CancellationException("the run was stopped");
            }
        });
    }

    /** A listener that calls two others in turn. */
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
        };
    }
}
