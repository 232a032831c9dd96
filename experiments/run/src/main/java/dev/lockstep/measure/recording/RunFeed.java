package dev.lockstep.measure.recording;

import dev.lockstep.fault.FaultEvent;
import dev.lockstep.measure.ClientCrashes;
import dev.lockstep.measure.ClientMeasure;
import dev.lockstep.measure.Deadline;
import dev.lockstep.measure.OperationSummary;
import dev.lockstep.measure.OperationTracker;
import dev.lockstep.measure.availability.Disturbances;
import dev.lockstep.measure.recording.RecordedRequest.Ending;
import dev.lockstep.measure.window.WindowBounds;
import dev.lockstep.measure.window.WindowMeasure;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Passes what happens in a run to its {@link RunRecorder}s, and keeps their exceptions away from the code under test. */
@Internal
public final class RunFeed implements OperationTracker.Listener {
    private final ClientMeasure source;
    private final Deadline overdueAfter;
    private final Runnable stop;
    private final List<RunRecorder> recorders = new ArrayList<>();
    private final ClientCrashes crashes = new ClientCrashes();
    private LongConsumer earlier = nowNanos -> {};
    private @Nullable RuntimeException failure;

    /** Creates the feed of a run that has not begun. It calls {@code stop} if a recorder fails. */
    public RunFeed(ClientMeasure source, Deadline overdueAfter, Runnable stop) {
        this.source = source;
        this.overdueAfter = overdueAfter;
        this.stop = stop;
        source.tracker().addListener(this);
    }

    public void add(RunRecorder recorder) {
        recorders.add(recorder);
    }

    /** Sets a source that must pass everything from before a time to the recorders, ahead of the events of that time. */
    public void interleave(LongConsumer source) {
        earlier = source;
    }

    private void catchUp(long nowNanos) {
        try {
            if (failure == null) {
                earlier.accept(nowNanos);
            }
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    private void fail(RuntimeException cause) {
        failure = cause;
        stop.run();
    }

    @Override
    public void invoked(long timeNanos, int client, long operationId, boolean isReadOnly) {
        deliver(recorder -> recorder.invoked(timeNanos));
    }

    @Override
    public void ended(long timeNanos, int client, OperationSummary operation) {
        Ending ending = switch (operation.status) {
            case SUCCEEDED -> Ending.SUCCEEDED;
            case FAILED -> Ending.FAILED;
            case ABANDONED, PENDING -> Ending.ABANDONED;
        };
        RecordedRequest request =
                request(operation, timeNanos, ending, source.bounds().measures(operation.startNanos, timeNanos));
        catchUp(timeNanos);
        deliver(recorder -> recorder.request(request));
    }

    @Override
    public void crashed(long timeNanos, int client) {
        crashes.add(timeNanos, client);
    }

    public void event(long timeNanos, int node, ProtocolEvent event) {
        // recorders receive an event before the observers do, and a fault that opens the window must be in it
        if (event instanceof FaultEvent.Began began && Disturbances.disturbs(began)) {
            source.bounds().disturbed(timeNanos);
        }
        catchUp(timeNanos);
        deliver(recorder -> recorder.event(timeNanos, node, event));
    }

    public void sent(long timeNanos, int node, int to, Message message) {
        deliver(recorder -> recorder.sent(timeNanos, node, to, message));
    }

    /** Delivers the pending requests, ends the recorders, and throws the first exception of any. */
    public void finish(long endNanos, long windowFromNanos) {
        catchUp(endNanos + 1);
        if (failure != null) {
            throw failure;
        }
        List<RecordedRequest> pending = new ArrayList<>();
        source.tracker().forEachPending(operation -> pending.add(pendingAt(endNanos, operation)));
        pending.sort(Comparator.comparingLong(RecordedRequest::startNanos).thenComparingLong(RecordedRequest::id));
        for (RunRecorder recorder : recorders) {
            pending.forEach(recorder::request);
            recorder.end(endNanos, windowFromNanos);
        }
    }

    /** As in {@link WindowMeasure}, a request from before the window counts if it became overdue within it. */
    private RecordedRequest pendingAt(long endNanos, OperationSummary operation) {
        WindowBounds bounds = source.bounds();
        long startNanos = operation.startNanos;
        long untilNanos = crashes.awaitedUntilNanos(operation, endNanos);
        boolean isMeasured = bounds.load().contains(startNanos)
                && (startNanos >= bounds.openingNanos() || !overdueAfter.isMet(bounds.openingNanos(), untilNanos));
        Ending ending = overdueAfter.isMet(startNanos, untilNanos) ? Ending.IN_FLIGHT : Ending.OVERDUE;
        return request(operation, untilNanos, ending, isMeasured);
    }

    private RecordedRequest request(OperationSummary operation, long endNanos, Ending ending, boolean isMeasured) {
        return new RecordedRequest(
                operation.id,
                source.cluster().replicas() + operation.invoker,
                operation.kind,
                Objects.requireNonNullElse(operation.key(), ""),
                operation.startNanos,
                endNanos,
                ending,
                isMeasured);
    }

    private void deliver(Consumer<RunRecorder> call) {
        try {
            for (int i = 0; failure == null && i < recorders.size(); i++) {
                call.accept(recorders.get(i));
            }
        } catch (RuntimeException e) {
            fail(e);
        }
    }
}
