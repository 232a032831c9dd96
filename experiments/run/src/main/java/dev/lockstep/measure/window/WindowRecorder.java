package dev.lockstep.measure.window;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;

import dev.lockstep.measure.Deadline;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.latency.LatencySample;
import dev.lockstep.measure.latency.RecordedLatencies;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.OperationTable;
import java.util.OptionalDouble;

/** Divides the client events of a run into consecutive {@link OperationWindow}s. Not thread-safe. */
@Internal
public final class WindowRecorder {

    private final OperationTable<Invocation> pending = new OperationTable<>();

    private LatencySample latencies = new LatencySample();
    private long startNanos;
    private long invoked;
    private long failed;
    private long abandoned;

    /** Adds an event to the current window. */
    public void add(long timeNanos, int client, ClientEvent event) {
        if (event instanceof ClientEvent.Invoked) {
            invoked(timeNanos, client, event.operationId());
        } else {
            ended(
                    timeNanos,
                    event.operationId(),
                    event instanceof ClientEvent.Succeeded,
                    event instanceof ClientEvent.Failed);
        }
    }

    void invoked(long timeNanos, int client, long operationId) {
        invoked++;
        pending.put(new Invocation(operationId, client, timeNanos));
    }

    /** Abandons the operations of a client that has crashed. */
    public void crashed(long timeNanos, int client) {
        for (Invocation operation : pending.rows()) {
            if (operation.client == client) {
                ended(timeNanos, operation.id(), false, false);
            }
        }
    }

    /** Adds a completion. An operation that neither succeeded nor failed was abandoned. */
    void ended(long timeNanos, long operationId, boolean isSuccess, boolean isFailure) {
        Invocation operation = pending.remove(operationId);
        if (operation == null) {
            return;
        }
        if (isSuccess) {
            latencies.add(Math.max(0, timeNanos - operation.invokedNanos));
        } else if (isFailure) {
            failed++;
        } else {
            abandoned++;
        }
    }

    /**
     * Returns the fraction of the current window's operations that succeeded within a deadline, among those that
     * completed and those that are overdue. Empty if there are none.
     */
    public OptionalDouble successRatio(long nowNanos, long deadlineNanos) {
        long overdue = pending.rows().stream()
                .filter(operation -> nowNanos - operation.invokedNanos > deadlineNanos)
                .count();
        long decided = latencies.count() + failed + abandoned + overdue;
        long inTime = latencies.count() - latencies.recorded().countAbove(deadlineNanos);
        return decided == 0 ? OptionalDouble.empty() : OptionalDouble.of((double) inTime / decided);
    }

    /** Ends the current window and begins the next. */
    public OperationWindow close(long endNanos) {
        OperationWindow window = summary(endNanos, latencies.recorded());
        begin(endNanos);
        return window;
    }

    /** Like {@link #close}, and also summarizes the operations in flight, in time proportional to their number. */
    LoadWindow closeWithWaiting(long endNanos, Deadline deadline) {
        RecordedLatencies successes = latencies.recorded();
        OperationWindow window = summary(endNanos, successes);
        long overdue = 0;
        boolean isStalled = false;
        for (Invocation operation : pending.rows()) {
            long invokedNanos = operation.invokedNanos;
            latencies.add(Math.max(0, endNanos - invokedNanos));
            if (!deadline.isMet(invokedNanos, endNanos)) {
                overdue++;
                isStalled |= invokedNanos <= startNanos;
            }
        }
        RecordedLatencies withWaiting = window.pending() == 0 ? successes : latencies.recorded();
        begin(endNanos);
        return new LoadWindow(
                window,
                LatencySummary.of(withWaiting),
                overdue,
                isStalled,
                percentiles(successes),
                percentiles(withWaiting));
    }

    private static LoadWindow.Percentiles percentiles(RecordedLatencies recorded) {
        return percentile -> recorded.count() == 0
                ? OptionalDouble.empty()
                : OptionalDouble.of(
                        recorded.percentileNanos(percentile.percent().doubleValue()) / NANOS_PER_MILLI);
    }

    private OperationWindow summary(long endNanos, RecordedLatencies successes) {
        return new OperationWindow(
                startNanos, endNanos, invoked, failed, abandoned, pending.size(), LatencySummary.of(successes));
    }

    private void begin(long endNanos) {
        startNanos = endNanos;
        invoked = 0;
        failed = 0;
        abandoned = 0;
        latencies = new LatencySample();
    }
}
