package dev.lockstep.measure.cluster;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;

/** The metrics of disks that a run reports only if the user has not taken their names. */
@Internal
public final class DiskMetrics {
    public static final Metric BYTES = Metric.of(
                    "diskBytes", Metric.Unit.BYTES, "Bytes that all replicas synced to their disks in the whole run.")
            .lowerIsBetter()
            .absentWhen("the run was on real threads")
            .revised(1);

    private DiskMetrics() {}
}
