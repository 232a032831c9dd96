package dev.lockstep.tuning;

import dev.lockstep.scenario.ProgressListener;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Ends a search early when its time budget is exhausted or the caller stops it, and cancels the runs in progress. */
final class SearchBudget {

    private final LongSupplier nanoTime;
    private final ProgressListener progress;
    private final long budgetNanos;
    private final long deadlineNanos;
    private boolean isInterrupted;
    private boolean hasDeadline = true;
    private boolean hasAlarm;
    private @Nullable Runnable cancelAction;
    private long runs;
    private long expectedRuns;
    private long events;

    /**
     * Starts the budget's clock.
     *
     * @param nanoTime a monotonic clock
     * @param progress notified after each run, with the number of runs so far
     */
    SearchBudget(Duration budget, LongSupplier nanoTime, ProgressListener progress) {
        this.nanoTime = nanoTime;
        this.progress = progress;
        this.budgetNanos = budget.toNanos();
        this.deadlineNanos = nanoTime.getAsLong() + budgetNanos;
    }

    /** A handle for a group of runs in progress. Closing it unregisters them. */
    final class ActiveRuns implements AutoCloseable {

        /** Records a completed run, and cancels the others if the budget is exhausted. */
        void ended(long runEvents) {
            count(runEvents);
            stopRunsIfOver();
        }

        @Override
        public void close() {
            finish();
        }
    }

    /** Registers a group of runs. The {@code stop} action cancels them and may be called from any thread. */
    synchronized ActiveRuns watch(Runnable stop) {
        cancelAction = stop;
        if (isInterrupted) {
            stop.run();
        } else if (hasDeadline && !hasAlarm) {
            // a single run may outlast the budget
            hasAlarm = true;
            CompletableFuture.delayedExecutor(deadlineNanos - nanoTime.getAsLong(), TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(this::stopRunsIfOver);
        } else if (isOver()) {
            stop.run();
        }
        return new ActiveRuns();
    }

    /** Disables the time budget. Interruption still ends the search. */
    synchronized void liftDeadline() {
        hasDeadline = false;
    }

    /** Stops the search. May be called from any thread. */
    void interrupt() {
        synchronized (this) {
            isInterrupted = true;
        }
        stopRunsIfOver();
    }

    /** Returns whether {@link #interrupt} has been called, or the calling thread is interrupted. */
    synchronized boolean isInterrupted() {
        return isInterrupted || Thread.currentThread().isInterrupted();
    }

    /** Returns whether the search must not start any more runs. */
    synchronized boolean isOver() {
        return isInterrupted() || (hasDeadline && nanoTime.getAsLong() - deadlineNanos >= 0);
    }

    /** Returns whether this fraction of the time has passed. */
    boolean hasSpent(double fraction) {
        return deadlineNanos - nanoTime.getAsLong() <= (1 - fraction) * budgetNanos;
    }

    /** Returns the number of completed runs. */
    synchronized long runs() {
        return runs;
    }

    /** Sets the estimated number of remaining runs, for progress reporting. */
    synchronized void expect(long moreRuns) {
        expectedRuns = runs + moreRuns;
    }

    private synchronized void count(long runEvents) {
        runs++;
        events += runEvents;
        progress.reached(runs, Math.max(runs, expectedRuns), events);
    }

    private void stopRunsIfOver() {
        Runnable stop;
        synchronized (this) {
            stop = isOver() ? cancelAction : null;
        }
        if (stop != null) {
            stop.run();
        }
    }

    private synchronized void finish() {
        cancelAction = null;
    }
}
