package dev.lockstep.queueing;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;

import dev.lockstep.measure.window.PendingOperations;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Measure;
import dev.lockstep.statistics.ObservationSeries;
import dev.lockstep.statistics.SteadyState;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Measures queueing delay, from the intended start of an operation to the start of its service. Operations must begin
 * service in arrival order.
 */
public final class WaitMeasure implements Measure {

    private static final double CONFIDENCE = 0.99;
    private static final double CONTROL_CONFIDENCE = 0.999;

    private final PendingOperations pending = new PendingOperations();
    private final ObservationSeries waits;
    private final @Nullable WaitControls controls;

    /** Creates an observer for any queue. */
    public WaitMeasure() {
        this.waits = new ObservationSeries();
        this.controls = null;
    }

    /** Creates an observer that uses control variates to narrow its confidence intervals. */
    public WaitMeasure(WaitControls controls) {
        this.waits = new ObservationSeries(WaitControls.COUNT);
        this.controls = controls;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof ClientEvent.Invoked invoked) {
            pending.add(invoked.operationId(), timeNanos);
        } else if (event instanceof ClientEvent.Failed failed) {
            pending.remove(failed.operationId());
        } else if (event instanceof QueueEvent.ServiceBegan began) {
            long invokedNanos = pending.remove(began.operationId());
            long waitNanos = timeNanos - invokedNanos;
            if (controls == null) {
                waits.add(timeNanos, waitNanos);
            } else {
                waits.add(timeNanos, waitNanos, controls.next(node, invokedNanos, waitNanos, began.serviceNanos()));
            }
        }
    }

    @Override
    public void report(long endNanos, Report report) {
        report.put("waits", waits.count());
        steady().ifPresent(wait -> {
            report.put("waitMeanMillis", wait.mean() / NANOS_PER_MILLI);
            report.put("waitHalfWidthMillis", wait.halfWidth() / NANOS_PER_MILLI);
        });
    }

    /**
     * Returns whether the control variates, if any, have their expected means: the arrival rate and service time are as
     * configured, and each wait matches the work left by earlier operations. The result is false if the run deviates
     * from the model or is too short, and by chance in about 1 of 300 runs.
     */
    public boolean controlsHold() {
        double[] means = controls == null ? new double[0] : controls.means();
        for (int control = 0; control < means.length; control++) {
            double mean = means[control];
            boolean holds = SteadyState.ofControl(waits, control, CONTROL_CONFIDENCE)
                    .map(observed -> observed.covers(mean))
                    .orElse(false);
            if (!holds) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the steady-state mean wait in nanoseconds with its 99% confidence interval, or empty if there were too
     * few operations.
     */
    public Optional<SteadyState> steady() {
        return controls == null
                ? SteadyState.of(waits, CONFIDENCE)
                : SteadyState.of(waits, CONFIDENCE, controls.means());
    }
}
