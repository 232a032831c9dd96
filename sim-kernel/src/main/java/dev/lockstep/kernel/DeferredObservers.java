package dev.lockstep.kernel;

import dev.lockstep.host.Audiences;
import org.jspecify.annotations.Nullable;

/** The observers to which {@link ObserverLog}s are delivered, and the progress of that delivery, which a watchdog reads. */
final class DeferredObservers {
    final Audiences audiences;

    private final FirstFailure firstFailure;
    private volatile @Nullable Object thread;
    private volatile long batches;

    DeferredObservers(SimulationBuilder builder, FirstFailure firstFailure) {
        this.firstFailure = firstFailure;
        audiences = new Audiences(
                builder.observers.stream().filter(builder.isDeferrable).toList());
    }

    /** Runs a delivery on the calling thread, which {@code caller} identifies. */
    void receiveOn(Object caller, Runnable delivery) {
        thread = caller;
        try {
            delivery.run();
            // an observer that the watchdog has interrupted may return normally
            firstFailure.throwIfPresent();
        } finally {
            thread = null;
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread delivers at a time
    void countBatch() {
        batches++;
    }

    /** Returns the batch of events that a thread is delivering, or null. */
    SimulationHooks.@Nullable Running runningOn(Object caller) {
        return caller.equals(thread) ? new SimulationHooks.Running(-1, batches) : null;
    }
}
