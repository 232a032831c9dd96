package dev.lockstep.explore;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws disks that are slow from the beginning of trouble to its end. What a replica has said and not yet written, or written and
 * not yet said, is then there at any time, and not only for a tenth of a millisecond.
 */
final class SlowDisks {

    private static final double HALF = 0.5;

    private SlowDisks() {}

    /** The disks of all replicas, or of some. Nothing else may make them slow meanwhile. */
    static List<Fault> throughout(KeyedDraw draw, Cluster cluster, TroubleTimes times, Duration from) {
        HangingDisks disks = new HangingDisks(times);
        Duration write = times.write(draw, "slow write");
        boolean areAll = draw.happens("all disks", HALF);
        List<Fault> slow = new ArrayList<>();
        for (int node = 0; node < cluster.replicas(); node++) {
            if (areAll || draw.happens("disk " + node, HALF)) {
                disks.hang(NodeTarget.node(node), from, times.healAt().minus(from), write)
                        .ifPresent(slow::add);
            }
        }
        return slow;
    }
}
