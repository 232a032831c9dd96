package dev.lockstep.gossip.broadcast;

import dev.lockstep.check.Examined;
import dev.lockstep.gossip.Agreement;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * The {@code has-neighbours} check: eventually, every live node has a live neighbour, or fewer than two nodes are up.
 * Crashes and starts are disturbances.
 */
final class HasNeighbours implements Agreement {

    private final ActiveViews views;
    private final BitSet isolated = new BitSet();
    private boolean isChanged;

    HasNeighbours(Cluster cluster) {
        views = new ActiveViews(cluster);
    }

    @Override
    public @Nullable Examined examined() {
        return views.size() > 1 ? null : Examined.nothing("there is only one replica");
    }

    @Override
    public boolean observe(int node, ProtocolEvent event) {
        boolean changes = views.apply(node, event);
        isChanged |= changes;
        return changes && event instanceof NodeLifecycle;
    }

    @Override
    public boolean holds() {
        if (isChanged) {
            isChanged = false;
            isolated.clear();
            views.up().stream().filter(node -> !views.isConnected(node)).forEach(isolated::set);
        }
        return isolated.isEmpty() || views.up().cardinality() < 2;
    }

    @Override
    public BitSet dissenters() {
        return (BitSet) isolated.clone();
    }

    @Override
    public String problem() {
        return "nodes " + isolated + " have no live neighbours";
    }
}
