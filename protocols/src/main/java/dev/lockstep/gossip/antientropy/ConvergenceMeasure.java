package dev.lockstep.gossip.antientropy;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Measure;
import java.util.List;

/** Measures whether the live replicas have converged and the last time at which they differed. */
final class ConvergenceMeasure implements Measure {

    private final EqualReplicas replicas;
    private long lastDifferentNanos;

    ConvergenceMeasure(Cluster cluster) {
        replicas = new EqualReplicas(cluster);
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(AntiEntropyEvent.DigestChanged.class, NodeLifecycle.Crashed.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        boolean wereEqual = replicas.holds();
        replicas.observe(node, event);
        if (!wereEqual || !replicas.holds()) {
            lastDifferentNanos = timeNanos;
        }
    }

    @Override
    public void report(long endNanos, Report report) {
        report.put("differentMapsAtEnd", replicas.maps());
        report.putIf(replicas.holds(), "lastDifferentSeconds", lastDifferentNanos / NANOS_PER_SECOND);
    }
}
