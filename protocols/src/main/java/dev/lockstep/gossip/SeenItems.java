package dev.lockstep.gossip;

import dev.lockstep.node.Internal;
import java.math.BigInteger;
import java.util.BitSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An exact set of item ids, whose size does not grow while the ids have no gaps. Otherwise, an id takes about one bit. The ids of
 * a group are evenly spaced, so they are numbered by the greatest common divisor of their differences.
 */
@Internal
public final class SeenItems {
    private static final int BLOCK_BITS = 12;
    private static final int BLOCK_SIZE = 1 << BLOCK_BITS;

    private NavigableMap<Long, BitSet> partialBlocks = new TreeMap<>();

    /** The first and the last block of each range of full blocks. */
    private NavigableMap<Long, Long> fullBlocks = new TreeMap<>();

    private boolean isEmpty = true;
    private long origin;

    /** The spacing of the ids, or 0 while there is only one. */
    private long stride;

    // consecutive ids are usually in the same block
    private long cachedBlock;
    private @Nullable BitSet cachedBits;

    /** Adds an item, and returns whether it was new. */
    public boolean add(long item) {
        if (isEmpty) {
            isEmpty = false;
            origin = item;
        } else if (!isOnGrid(item)) {
            refineGrid(item);
        }
        long position = positionOf(item);
        long block = position >> BLOCK_BITS;
        BitSet bits = partial(block);
        if (bits == null) {
            if (isFull(block)) {
                return false;
            }
            bits = new BitSet();
            partialBlocks.put(block, bits);
        }
        int bit = (int) (position & (BLOCK_SIZE - 1));
        if (bits.get(bit)) {
            return false;
        }
        bits.set(bit);
        if (bits.length() == BLOCK_SIZE && bits.nextClearBit(0) == BLOCK_SIZE) {
            markFull(block);
        }
        return true;
    }

    public boolean contains(long item) {
        if (!isOnGrid(item)) {
            return false;
        }
        long position = positionOf(item);
        BitSet bits = partial(position >> BLOCK_BITS);
        return bits == null ? isFull(position >> BLOCK_BITS) : bits.get((int) (position & (BLOCK_SIZE - 1)));
    }

    /** Returns the number of blocks and ranges that are stored. */
    int parts() {
        return partialBlocks.size() + fullBlocks.size();
    }

    private boolean isOnGrid(long item) {
        return stride == 1 || (stride == 0 ? item == origin : (item - origin) % stride == 0);
    }

    private long positionOf(long item) {
        return stride <= 1 ? item - origin : (item - origin) / stride;
    }

    private @Nullable BitSet partial(long block) {
        if (cachedBits == null || cachedBlock != block) {
            cachedBlock = block;
            cachedBits = partialBlocks.get(block);
        }
        return cachedBits;
    }

    private boolean isFull(long block) {
        Map.Entry<Long, Long> range = fullBlocks.floorEntry(block);
        return range != null && range.getValue() >= block;
    }

    private void markFull(long block) {
        partialBlocks.remove(block);
        cachedBits = null;
        Long last = fullBlocks.remove(block + 1);
        Map.Entry<Long, Long> before = fullBlocks.floorEntry(block);
        fullBlocks.put(
                before != null && before.getValue() == block - 1 ? before.getKey() : block,
                last == null ? block : last);
    }

    /** Renumbers the ids with a spacing that includes this item. The spacing at least halves, so this is rare. */
    private void refineGrid(long item) {
        long oldStride = stride;
        NavigableMap<Long, BitSet> oldPartial = partialBlocks;
        NavigableMap<Long, Long> oldFull = fullBlocks;
        long divisor = BigInteger.valueOf(stride)
                .gcd(BigInteger.valueOf(item - origin))
                .longValue();
        stride = Math.max(1, divisor);
        partialBlocks = new TreeMap<>();
        fullBlocks = new TreeMap<>();
        cachedBits = null;
        oldPartial.forEach((block, bits) ->
                bits.stream().forEach(bit -> add(origin + (block * BLOCK_SIZE + bit) * oldStride)));
        oldFull.forEach((first, last) -> {
            for (long position = first * BLOCK_SIZE; position < (last + 1) * BLOCK_SIZE; position++) {
                add(origin + position * oldStride);
            }
        });
    }
}
