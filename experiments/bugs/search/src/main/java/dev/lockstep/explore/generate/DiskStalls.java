package dev.lockstep.explore.generate;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DiskFate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Generates disk stalls, which slow down a replica's disk but not its CPU. Stalls of one disk never overlap: their
 * factors would multiply, and the backlog would outlast the healing.
 */
public final class DiskStalls {

    /** The disk states after a crash that every protocol must survive. */
    public static final List<DiskFate> SURVIVABLE_FATES =
            List.of(DiskFate.KEEP, DiskFate.LOSE_UNSYNCED, DiskFate.TORN_TAIL);

    /**
     * The disk states that discard pending writes. A crash that ends a stall uses one, so that the backlog does not
     * keep the disk busy after the healing.
     */
    public static final List<DiskFate> LOSSY_FATES = List.of(DiskFate.LOSE_UNSYNCED, DiskFate.TORN_TAIL);

    /** Keeps the slowdown factor finite for a disk without latency. */
    private static final double MIN_SYNC_NANOS = 10_000;

    private final double syncNanos;

    private final List<NodeFault.Slow> slowdowns = new ArrayList<>();

    DiskStalls(FaultTiming times) {
        this.syncNanos = Math.max(MIN_SYNC_NANOS, times.syncNanos());
    }

    /** Creates a generator whose stalls overlap none of the slowdowns in a plan. */
    public DiskStalls(FaultTiming times, FaultPlan plan) {
        this(times);
        for (Fault fault : plan.faults()) {
            if (fault instanceof NodeFault.Slow slow) {
                slowdowns.add(slow);
            } else if (new FaultPlan(List.of(fault)).flattened().anyMatch(FaultType::isSlowdown)) {
                slowdowns.add(new NodeFault.Slow(NodeTarget.role("any"), fault.at(), fault.window(), 1, 1));
            }
        }
    }

    /**
     * Returns a stall of a replica's disk, or empty if it could overlap another.
     *
     * @param write the duration of a write during the stall
     */
    public Optional<NodeFault.Slow> stall(NodeTarget node, Duration at, Duration lasts, Duration write) {

        if (overlaps(node, at, lasts)) {
            return Optional.empty();
        }
        NodeFault.Slow slow = new NodeFault.Slow(node, at, lasts, 1, factor(write));
        slowdowns.add(slow);
        return Optional.of(slow);
    }

    private boolean overlaps(NodeTarget node, Duration at, Duration lasts) {
        Duration end = at.plus(lasts);
        return slowdowns.stream()
                // a role may resolve to any node
                .filter(other -> other.node().equals(node) || other.node().isRole() || node.isRole())
                .anyMatch(other -> other.at().compareTo(end) < 0
                        && (other.lasts() == null
                                || other.at().plus(other.lasts()).compareTo(at) > 0));
    }

    /** Returns the slowdown factor that makes a write take the given time. */
    double factor(Duration write) {
        return Math.max(2, Math.rint((double) write.toNanos() / syncNanos));
    }
}
