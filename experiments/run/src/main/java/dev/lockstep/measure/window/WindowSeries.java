package dev.lockstep.measure.window;

import dev.lockstep.measure.ClientMeasure;
import dev.lockstep.measure.Deadline;
import dev.lockstep.measure.OperationSummary;
import dev.lockstep.measure.OperationTracker;
import dev.lockstep.node.Internal;
import dev.lockstep.workload.LoadPeriods;
import dev.lockstep.workload.TraceDelayed;

/**
 * Divides the load of a run into consecutive windows for one {@link WindowListener}. It schedules nothing, so the run
 * has the same events without it: a window closes at the first later operation, or at {@link #advanceTo}.
 */
@Internal
public final class WindowSeries {

    /** A remainder of less than a window divided by this has too few operations, and joins the window before it. */
    private static final int SHORTEST_PART = 5;

    private final WindowListener listener;
    private final ClientMeasure operations;
    private final Span span;
    private final Deadline deadline;
    private final long lengthNanos;
    private final WindowRecorder recorder = new WindowRecorder();

    private boolean hasStarted;
    private boolean hasEnded;
    private long fromNanos;
    private long untilNanos;

    /** The start of the measured load, its periods, and the end of the run. */
    public record Span(long startNanos, LoadPeriods load, long endNanos) {}

    /** Subscribes to the operations of a run that has not begun. */
    public WindowSeries(ClientMeasure operations, Span span, Deadline deadline, WindowListener listener) {
        this.listener = listener;
        this.operations = operations;
        this.span = span;
        this.deadline = deadline;
        lengthNanos = listener.lengthNanos();
        untilNanos = span.startNanos();
        operations.tracker().addListener(new Operations());
        listener.begin();
    }

    /** Closes the windows that end by this time. All earlier operations must have been delivered. */
    public synchronized void advanceTo(long nowNanos) {
        while (!hasEnded && nowNanos >= untilNanos && untilNanos < span.endNanos()) {
            close(untilNanos);
            hasEnded = listener.endsWithLoad() && fromNanos >= stopNanos();
            untilNanos = endOfWindowFrom(fromNanos);
        }
    }

    /** Closes the remaining windows of a run that ended at this time. */
    public synchronized void finish(long nowNanos) {
        long endNanos = Math.min(nowNanos, span.endNanos());
        advanceTo(endNanos);
        // only a run that was stopped early can end with such a short window
        boolean isTooShort = listener.endsWithLoad() && endNanos - fromNanos < lengthNanos / SHORTEST_PART;
        if (hasStarted && !hasEnded && endNanos > fromNanos && !isTooShort) {
            close(endNanos);
        }
        hasEnded = true;
        listener.end(Math.max(0, Math.min(endNanos, stopNanos()) - span.startNanos()));
    }

    /** A trace ends later by the time that it has waited for the cluster. */
    private long stopNanos() {
        TraceDelayed delay = operations.traceDelay();
        return (delay == null ? span.load() : span.load().after(delay)).endNanos();
    }

    private long endOfWindowFrom(long startNanos) {
        long loadNanos = stopNanos() - startNanos;
        long stepNanos = Math.min(lengthNanos, span.endNanos());
        if (loadNanos <= 0 || loadNanos - lengthNanos >= lengthNanos / SHORTEST_PART) {
            return startNanos + stepNanos;
        }
        return stopNanos() + (listener.endsWithLoad() ? 0 : stepNanos);
    }

    private void close(long endNanos) {
        LoadWindow window = recorder.closeWithWaiting(endNanos, deadline);
        fromNanos = endNanos;
        if (hasStarted) {
            listener.closed(window);
        }
        hasStarted = true;
    }

    private final class Operations implements OperationTracker.Listener {

        @Override
        public void invoked(long timeNanos, int client, long operationId, boolean isReadOnly) {
            synchronized (WindowSeries.this) {
                advanceTo(timeNanos);
                recorder.invoked(timeNanos, client, operationId);
            }
        }

        @Override
        public void ended(long timeNanos, int client, OperationSummary operation) {
            synchronized (WindowSeries.this) {
                advanceTo(timeNanos);
                recorder.ended(
                        timeNanos,
                        operation.id,
                        operation.isSuccess(),
                        operation.status == OperationSummary.Status.FAILED);
            }
        }

        @Override
        public void crashed(long timeNanos, int client) {
            synchronized (WindowSeries.this) {
                advanceTo(timeNanos);
                recorder.crashed(timeNanos, client);
            }
        }
    }
}
