package dev.lockstep.measure.window;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.host.Observer;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.LoadStep;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;

/** Measures throughput and latency for each step of a stepped load. */
public final class StairsMeasure implements Observer {

    private final PendingOperations pending = new PendingOperations();
    private final List<Step> steps = new ArrayList<>();

    private static final class Step {
        private final long fromNanos;
        private final long untilNanos;
        private final Histogram latencies = new Histogram(3);
        private long invoked;

        Step(long fromNanos, long untilNanos) {
            this.fromNanos = fromNanos;
            this.untilNanos = untilNanos;
        }
    }

    /**
     * Creates an observer for the given steps.
     *
     * @param boundsNanos the start of each step in order, followed by the end of the last step
     */
    public StairsMeasure(List<Long> boundsNanos) {
        for (int i = 1; i < boundsNanos.size(); i++) {
            steps.add(new Step(boundsNanos.get(i - 1), boundsNanos.get(i)));
        }
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ClientEvent.class);
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ClientEvent.Invoked invoked) {
            int step = at(timeNanos);
            if (step >= 0) {
                steps.get(step).invoked++;
                pending.add(invoked.operationId(), timeNanos);
            }
        } else if (event instanceof ClientEvent ended) {
            long startNanos = pending.remove(ended.operationId());
            if (startNanos != PendingOperations.ABSENT && ended instanceof ClientEvent.Succeeded) {
                steps.get(at(startNanos)).latencies.recordValue(timeNanos - startNanos);
            }
        }
    }

    /** Finds the step that contains a time by binary search, or returns -1. */
    private int at(long nanos) {
        int low = 0;
        int high = steps.size() - 1;
        while (low <= high) {
            int middle = (low + high) / 2;
            Step step = steps.get(middle);
            if (nanos < step.fromNanos) {
                high = middle - 1;
            } else if (nanos >= step.untilNanos) {
                low = middle + 1;
            } else {
                return middle;
            }
        }
        return -1;
    }

    /** Returns the steps in which at least one operation was invoked, for a load that was held until a time. */
    @Internal
    public List<LoadStep> stepsFrom(long loadNanos) {
        return steps.stream()
                .filter(step -> step.invoked > 0 && step.untilNanos > loadNanos)
                .map(step -> {
                    long fromNanos = Math.max(step.fromNanos, loadNanos);
                    double seconds = (step.untilNanos - fromNanos) / NANOS_PER_SECOND;
                    long done = step.latencies.getTotalCount();
                    return new LoadStep(
                            fromNanos / NANOS_PER_SECOND,
                            step.untilNanos / NANOS_PER_SECOND,
                            step.invoked / seconds,
                            done / seconds,
                            step.invoked - done,
                            LatencySummary.of(step.latencies));
                })
                .toList();
    }
}
