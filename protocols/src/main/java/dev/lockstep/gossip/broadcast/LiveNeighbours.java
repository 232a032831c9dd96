package dev.lockstep.gossip.broadcast;

import dev.lockstep.check.Examined;
import dev.lockstep.gossip.Agreement;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.BitSet;

/**
 * The {@code no-dead-neighbours} check: eventually, no active view contains a node that is down. Crashes and starts are
 * disturbances.
 */
@Internal
public final class LiveNeighbours implements Agreement {
    private final ActiveViews views;
    private final BitSet stale = new BitSet();

    /** The nodes to re-examine. This is deferred until the result is needed. */
    private final BitSet changed = new BitSet();

    private long crashes;

    public LiveNeighbours(Cluster cluster) {
        views = new ActiveViews(cluster);
    }

    @Override
    public Examined examined() {
        return Examined.of(crashes, "crashes");
    }

    @Override
    public boolean observe(int node, ProtocolEvent event) {
        if (!views.apply(node, event)) {
            return false;
        }
        crashes += event instanceof NodeLifecycle.Crashed ? 1 : 0;
        boolean isLifecycle = event instanceof NodeLifecycle;
        changed.set(isLifecycle ? 0 : node, isLifecycle ? views.size() : node + 1);
        return isLifecycle;
    }

    @Override
    public boolean holds() {
        for (int node = changed.nextSetBit(0); node >= 0; node = changed.nextSetBit(node + 1)) {
            stale.set(node, views.hasDeadNeighbour(node));
        }
        changed.clear();
        return stale.isEmpty();
    }

    @Override
    public BitSet dissenters() {
        return (BitSet) stale.clone();
    }

    @Override
    public String problem() {
        return "nodes " + stale + " still have neighbours that are down";
    }
}
