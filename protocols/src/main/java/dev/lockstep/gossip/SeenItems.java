package dev.lockstep.gossip;

import dev.lockstep.node.Internal;
import java.util.Map;
import java.util.TreeMap;

/** A sparse bit set of item ids, 64 per word. A restarted node delivers old items again, which must not be tracked again. */
@Internal
public final class SeenItems {
    private final Map<Long, Long> words = new TreeMap<>();

    /** Adds an item, and returns whether it was new. */
    public boolean add(long item) {
        long index = Math.floorDiv(item, Long.SIZE);
        long bit = 1L << Math.floorMod(item, Long.SIZE);
        long word = words.getOrDefault(index, 0L);
        words.put(index, word | bit);
        return (word & bit) == 0;
    }
}
