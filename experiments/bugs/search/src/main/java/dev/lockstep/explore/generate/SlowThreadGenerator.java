package dev.lockstep.explore.generate;

import dev.lockstep.data.Comparators;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates slow threads that lose races against messages, but rarely cause a timeout. */
@Internal
public final class SlowThreadGenerator {
    private static final double HALF = 0.5;

    /** The fraction of faults that slow down all threads. In the others, the seed of the run selects some. */
    private static final double ALL_THREADS = 0.3;

    private static final int MIN_ROUND_TRIPS = 4;
    private static final int DELAYS_PER_TIMEOUT = 10;

    /** The ratio of the longest delay to the shortest, on a fast network. */
    private static final int RANGE = 20;

    private SlowThreadGenerator() {}

    /** Returns one fault for each replica of a cluster whose nodes have threads, all with the same delay. */
    static List<Fault> onAllReplicas(
            KeyedDraw draw, Cluster cluster, FaultTiming times, Duration at, @Nullable Duration lasts) {
        return IsolationGenerator.nodes(0, cluster.replicas()).stream()
                .map(node -> on(node, draw, times, at, lasts))
                .toList();
    }

    /** Returns a fault for one node. The same draw gives every node the same delay. */
    public static Fault on(NodeTarget node, KeyedDraw draw, FaultTiming times, Duration at, @Nullable Duration lasts) {
        Duration max = times.scale().longest().dividedBy(DELAYS_PER_TIMEOUT);
        Duration roundTrips = times.delayScale().longest().multipliedBy(2 * MIN_ROUND_TRIPS);
        Duration min = Comparators.min(max, Comparators.max(roundTrips, max.dividedBy(RANGE)));
        Duration delay = new TimeoutScale(min, max).sample(draw, "thread delay", 1, 1);
        return new NodeFault.SlowThreads(
                node, at, lasts, draw.happens("all threads", ALL_THREADS) ? ".*" : null, delay, HALF);
    }
}
