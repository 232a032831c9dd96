package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;

/** How a metric is computed from the events of a run, if no {@link Measure} reports it. Signals implement this. */
@Internal
public interface MetricRecipe {
    /** Returns the type of the events that the metric reads. */
    Class<? extends ProtocolEvent> type();
}
