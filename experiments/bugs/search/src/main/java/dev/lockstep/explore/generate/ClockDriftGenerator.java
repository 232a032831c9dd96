package dev.lockstep.explore.generate;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.faults.ClockDrift;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates sustained clock drift at the limit that the protocol tolerates, which exposes leases that are slightly too
 * long. All replicas drift in one direction, except one at a time, often the leader, which drifts in the other.
 */
final class ClockDriftGenerator {

    /**
     * In parts per million. Reversing a clock's drift takes twice this amount, and hosts model no clock slower than
     * half speed.
     */
    private static final double MAX_REVERSIBLE_DRIFT = 250_000;

    private static final int MAX_TURNS = 20;

    private ClockDriftGenerator() {}

    /** Returns the parts per million by which one clock may be fast while another is as slow. */
    static double maxDrift(double tolerated) {
        return Math.min(MAX_REVERSIBLE_DRIFT, ClockDrift.maxPartsPerMillion(tolerated, 1));
    }

    /** Returns clock faults for an interval. No other fault may add drift during that interval. */
    static List<Fault> between(
            KeyedDraw draw, Deployment<?> deployment, double tolerated, Duration from, Duration until) {
        double drift = maxDrift(tolerated) * (draw.happens("fast", 0.7) ? 1 : -1);
        List<Fault> faults = new ArrayList<>();
        for (int node = 0; node < deployment.cluster().replicas(); node++) {
            faults.add(new NodeFault.Clock(NodeTarget.node(node), from, until.minus(from), Duration.ZERO, drift));
        }
        List<String> roles = deployment.roles().names();
        int turns = 1 + (int) draw.below("turns", MAX_TURNS);
        Duration turn = until.minus(from).dividedBy(turns);
        for (int i = 0; i < turns; i++) {
            NodeTarget outlier = roles.isEmpty()
                    ? NodeTarget.node(
                            (int) draw.below("node " + i, deployment.cluster().replicas()))
                    : NodeTarget.role(draw.oneOf("role " + i, roles));
            // leave a gap between turns, because overlapping drifts add up
            faults.add(new NodeFault.Clock(
                    outlier, from.plus(turn.multipliedBy(i)), turn.minusMillis(1), Duration.ZERO, -2 * drift));
        }
        return faults;
    }
}
