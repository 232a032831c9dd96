package dev.lockstep.gossip;

import dev.lockstep.node.Internal;
import java.util.BitSet;

/**
 * The nodes over which the reach of an item is measured: those that were up when it was accepted. A node that goes down without the
 * item leaves the audience if the item is still spreading, which the next delivery shows. Otherwise the item has missed it, so that
 * a later restart does not raise the reach.
 */
@Internal
public final class Audience {
    private final BitSet waiting;

    /** The nodes that went down without the item since its last delivery. */
    private final BitSet interrupted = new BitSet(0);

    private int reached;

    public Audience(BitSet up) {
        waiting = (BitSet) up.clone();
    }

    /** Records a delivery, and returns whether it is the first at a node of the audience. */
    public boolean deliver(int node) {
        if (!waiting.get(node) && !interrupted.get(node)) {
            return false;
        }
        waiting.clear(node);
        interrupted.clear();
        reached++;
        return true;
    }

    /** Records that a node goes down, and returns whether it was waiting. */
    public boolean interrupt(int node) {
        boolean wasWaiting = waiting.get(node);
        if (wasWaiting) {
            waiting.clear(node);
            interrupted.set(node);
        }
        return wasWaiting;
    }

    /** Returns the nodes that lack the item and have stayed up. The caller must not modify the set. */
    public BitSet waiting() {
        return waiting;
    }

    public int reached() {
        return reached;
    }

    public boolean isComplete() {
        return waiting.isEmpty() && interrupted.isEmpty();
    }

    public double reachedFraction() {
        return reached / (double) size();
    }

    public double missedFraction() {
        return (size() - reached) / (double) size();
    }

    public int size() {
        return reached + waiting.cardinality() + interrupted.cardinality();
    }
}
