package dev.lockstep.hosting;

import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A one-shot timer on a guest's executor, for packages that may not use {@code java.util.concurrent}. */
@Internal
public final class Alarm {

    private final Services services;
    private @Nullable ScheduledFuture<?> scheduled;

    /** An alarm that is not set. */
    public Alarm(Services services) {
        this.services = services;
    }

    /** Runs the task after the delay, instead of the task that was set before. */
    public void set(Duration delay, Runnable task) {
        cancel();
        scheduled = services.executor().schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Cancels the task, unless it has run. */
    public void cancel() {
        if (scheduled != null) {
            scheduled.cancel(false);
            scheduled = null;
        }
    }
}
