package dev.lockstep.gossip.broadcast;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.BitSet;
import java.util.stream.Stream;

/** Who is up, and whom each node has for neighbours, as events tell it. */
final class ActiveViews {

    private final BitSet up = new BitSet();
    private final BitSet[] neighbours;

    ActiveViews(Cluster cluster) {
        neighbours = Stream.generate(BitSet::new).limit(cluster.replicas()).toArray(BitSet[]::new);
    }

    int size() {
        return neighbours.length;
    }

    /** Follows an event; returns whether it changed anything. */
    boolean follow(int node, ProtocolEvent event) {
        if (node < 0 || node >= neighbours.length) {
            return false;
        }
        if (event instanceof NodeLifecycle.Started || event instanceof NodeLifecycle.Crashed) {
            up.set(node, event instanceof NodeLifecycle.Started);
            neighbours[node].clear();
        } else if (event instanceof BroadcastEvent.Linked linked) {
            neighbours[node].set(linked.neighbour());
        } else if (event instanceof BroadcastEvent.Unlinked unlinked) {
            neighbours[node].clear(unlinked.neighbour());
        } else {
            return false;
        }
        return true;
    }

    /** The nodes that are up. Not to be changed. */
    BitSet up() {
        return up;
    }

    /** Whether a node has a neighbour that is up. */
    boolean isConnected(int node) {
        return neighbours[node].intersects(up);
    }

    /** Whether a node has a neighbour that is down. */
    boolean hasDeadNeighbour(int node) {
        return neighbours[node].stream().anyMatch(neighbour -> !up.get(neighbour));
    }

    /** Whether a node has another one for a neighbour that does not take it for one, both being up. */
    boolean isOneSided(int node, int neighbour) {
        return up.get(node) && up.get(neighbour) && neighbours[node].get(neighbour) && !neighbours[neighbour].get(node);
    }
}
