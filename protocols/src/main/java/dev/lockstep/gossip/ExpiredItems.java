package dev.lockstep.gossip;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Tells a measure which items no running node accepts any more, so that it can fold them into totals. A node rejects an item two
 * {@link Generations} after it has delivered a later one. A node that is cut off delivers none, so the items that it lacks do not expire.
 * A node that is paused drops no generation, so one begins here only when every running node has made another delivery.
 */
@Internal
public final class ExpiredItems {
    /** A node drops a generation at its next round, so a third covers the delay. */
    private static final int GENERATIONS = 3;

    private final long generationNanos;
    private final long[] highestDelivered;
    private final BitSet down = new BitSet();

    /** The highest id that every running node had reached, at the end of each recent generation, oldest first. */
    private final long[] reached = new long[GENERATIONS + 1];

    /** The running nodes that have delivered nothing since the last generation ended. */
    private final BitSet silent = new BitSet();

    private long generationStartNanos;

    public ExpiredItems(int replicas, long generationNanos) {
        this.generationNanos = generationNanos;
        this.highestDelivered = new long[replicas];
        Arrays.fill(highestDelivered, Generations.NONE_DROPPED);
        Arrays.fill(reached, Generations.NONE_DROPPED);
    }

    /** Observes an event, and returns whether more items may have expired. */
    public boolean observe(long timeNanos, int node, ProtocolEvent event) {
        if (node < 0 || node >= highestDelivered.length) {
            return false;
        } else if (event instanceof Delivery delivery) {
            highestDelivered[node] = Math.max(highestDelivered[node], delivery.item());
            stopAwaiting(node, timeNanos);
            if (timeNanos - generationStartNanos >= generationNanos && silent.isEmpty()) {
                endGeneration();
                return true;
            }
        } else if (event instanceof NodeLifecycle.Crashed) {
            down.set(node);
            stopAwaiting(node, timeNanos);
        } else if (event instanceof NodeLifecycle.Started) {
            down.clear(node);
        }
        return false;
    }

    private void stopAwaiting(int node, long timeNanos) {
        if (silent.get(node)) {
            silent.clear(node);
            generationStartNanos = timeNanos;
        }
    }

    private void endGeneration() {
        silent.set(0, highestDelivered.length);
        silent.andNot(down);
        long lowest = Long.MAX_VALUE;
        for (int node = down.nextClearBit(0); node < highestDelivered.length; node = down.nextClearBit(node + 1)) {
            lowest = Math.min(lowest, highestDelivered[node]);
        }
        System.arraycopy(reached, 1, reached, 0, GENERATIONS);
        reached[GENERATIONS] = lowest;
    }

    public boolean contains(long item) {
        return item <= reached[0];
    }
}
