package dev.lockstep.measure.window;

import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.availability.WaitLimits;
import dev.lockstep.measure.latency.LatencyPercentile;
import dev.lockstep.node.Internal;
import java.util.OptionalDouble;

/**
 * A window of a run, with the operations that were still waiting at its end. Without them, a stall would look harmless
 * until it is over.
 *
 * @param latencyWithWaiting the latency if the waiting operations had succeeded at the end of the window
 * @param overdue the waiting operations that were older than the {@linkplain WaitLimits#limitNanos limit}
 * @param isStalled whether an operation waited for the whole window, and is overdue
 */
@Internal
public record LoadWindow(
        OperationWindow operations,
        LatencySummary latencyWithWaiting,
        long overdue,
        boolean isStalled,
        Percentiles ofSuccesses,
        Percentiles withWaiting) {

    /** Gives the percentiles that a {@link LatencySummary} lacks. */
    public interface Percentiles {
        /** Returns the value, or empty without any latency. */
        OptionalDouble millis(LatencyPercentile percentile);
    }
}
