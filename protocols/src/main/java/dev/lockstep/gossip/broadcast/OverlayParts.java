package dev.lockstep.gossip.broadcast;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Measure;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Counts the connected components of the live nodes. A link that only one side has yet also connects. A node that has only just
 * started and is still joining is no component.
 */
final class OverlayParts implements Measure {
    private final BitSet up = new BitSet();
    private final List<List<Integer>> neighbours = new ArrayList<>();

    private final long joinNanos;

    /** The time until which each node may await its first link. */
    private final long[] joiningUntilNanos;

    OverlayParts(BroadcastOptions options, int replicas) {
        joinNanos = options.joinWindow()
                .plus(options.keepAlive().multipliedBy(options.patience()))
                .toNanos();
        joiningUntilNanos = new long[replicas];
        for (int node = 0; node < replicas; node++) {
            neighbours.add(new ArrayList<>());
        }
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(BroadcastEvent.Linked.class, BroadcastEvent.Unlinked.class, NodeLifecycle.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (node < 0 || node >= neighbours.size()) {
            return;
        }
        if (event instanceof BroadcastEvent.Linked linked) {
            neighbours.get(node).add(linked.neighbour());
            joiningUntilNanos[node] = 0;
        } else if (event instanceof BroadcastEvent.Unlinked unlinked) {
            neighbours.get(node).remove((Integer) unlinked.neighbour());
        } else if (event instanceof NodeLifecycle.Started) {
            up.set(node);
            joiningUntilNanos[node] = timeNanos + joinNanos;
        } else if (event instanceof NodeLifecycle.Crashed) {
            up.clear(node);
            neighbours.get(node).clear();
        }
    }

    @Override
    public void report(long endNanos, Report report) {
        int[] parents = IntStream.range(0, neighbours.size()).toArray();
        for (int node = 0; node < parents.length; node++) {
            for (int neighbour : neighbours.get(node)) {
                if (up.get(neighbour)) {
                    int root = root(parents, node);
                    parents[root] = root(parents, neighbour);
                }
            }
        }
        report.put(
                "overlayParts",
                up.stream()
                        .filter(node -> joiningUntilNanos[node] <= endNanos)
                        .map(node -> root(parents, node))
                        .distinct()
                        .count());
    }

    /** Union-find with path halving. */
    private static int root(int[] parents, int member) {
        int node = member;
        while (parents[node] != node) {
            parents[node] = parents[parents[node]];
            node = parents[node];
        }
        return node;
    }
}
