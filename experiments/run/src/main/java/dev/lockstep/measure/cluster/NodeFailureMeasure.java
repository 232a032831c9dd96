package dev.lockstep.measure.cluster;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Measure;
import java.util.List;

/** Counts node crashes caused by exceptions or exits, in runs that continue after them. */
@Internal
public final class NodeFailureMeasure implements Measure {

    /** The name of the metric. */
    public static final String NAME = "nodeFailures";

    private long failures;

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(NodeLifecycle.class);
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        failures += NodeLifecycle.endsByItself(event) ? 1 : 0;
    }

    @Override
    public void report(long endNanos, Report report) {
        report.put(NAME, failures);
    }
}
