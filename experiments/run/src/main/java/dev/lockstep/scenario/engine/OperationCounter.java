package dev.lockstep.scenario.engine;

import dev.lockstep.host.Observer;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.measure.window.WindowRecorder;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.realtime.ResourceFigure;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Counts operations so that another thread can monitor a run. */
final class OperationCounter implements Observer {

    private volatile OperationCounts counts = new OperationCounts(0, 0, 0, 0, 0);
    private volatile LatencySummary latest = new LatencySummary(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    /** Null if the run is not sampled, to save its cost. */
    private final @Nullable WindowRecorder recent;

    OperationCounter(boolean isSampled) {
        recent = isSampled ? new WindowRecorder() : null;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ClientEvent clientEvent) {
            if (recent != null) {
                synchronized (recent) {
                    recent.add(timeNanos, node, clientEvent);
                }
            }
            OperationCounts before = counts;
            int invoked = event instanceof ClientEvent.Invoked ? 1 : 0;
            counts = new OperationCounts(
                    before.invoked() + invoked,
                    before.succeeded() + (event instanceof ClientEvent.Succeeded ? 1 : 0),
                    before.failed() + (event instanceof ClientEvent.Failed ? 1 : 0),
                    before.abandoned() + (event instanceof ClientEvent.Abandoned ? 1 : 0),
                    before.pending() + (invoked == 1 ? 1 : -1));
        }
    }

    /** Returns the counts so far. Pending operations are those in flight. */
    OperationCounts counts() {
        return counts;
    }

    /** Ends the interval of a resource sample, and returns its latency. */
    Map<ResourceFigure, Double> takeLatency() {
        WindowRecorder recorder = Objects.requireNonNull(recent);
        LatencySummary taken;
        synchronized (recorder) {
            taken = recorder.close(0).latency();
        }
        latest = taken;
        return taken.count() == 0
                ? Map.of()
                : Map.of(
                        ResourceFigure.LATENCY_MEAN, taken.meanMillis(), ResourceFigure.LATENCY_MAX, taken.maxMillis());
    }

    /** Returns the latency in the interval of the latest sample. */
    LatencySummary latestLatency() {
        return latest;
    }
}
