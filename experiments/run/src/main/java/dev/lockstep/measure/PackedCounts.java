package dev.lockstep.measure;

import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A growing array of numbers that are not negative, and initially 0. A number takes as many bits as the largest in its block: a
 * count of 100 takes seven. Writes are fast if they stay in one block for a while.
 */
@Internal
public final class PackedCounts {

    private static final int BLOCK_SIZE = 256;
    private static final int WORDS_PER_BIT = BLOCK_SIZE / Long.SIZE;
    private static final long[] ZEROS = {};

    private final List<long[]> blocks = new ArrayList<>();

    /** The unpacked numbers of the block that was last written. */
    private long[] open = new long[16];

    private int openBlock;

    @Internal
    public long get(int index) {
        int block = index / BLOCK_SIZE;
        int offset = index % BLOCK_SIZE;
        if (block == openBlock) {
            return offset < open.length ? open[offset] : 0;
        }
        return block < blocks.size() ? unpack(blocks.get(block), offset) : 0;
    }

    @Internal
    public void increment(int index) {
        set(index, get(index) + 1);
    }

    @Internal
    public void set(int index, long value) {
        int offset = index % BLOCK_SIZE;
        if (index >= open.length && open.length < BLOCK_SIZE) {
            open = Arrays.copyOf(open, Math.min(BLOCK_SIZE, 2 * Math.min(index, BLOCK_SIZE)));
        }
        if (index / BLOCK_SIZE != openBlock) {
            reopen(index / BLOCK_SIZE);
        }
        open[offset] = value;
    }

    /** Returns an index from which all numbers are 0. */
    int limit() {
        return Math.max(blocks.size(), openBlock + 1) * BLOCK_SIZE;
    }

    @Internal
    public long sum(int from, int until) {
        long sum = 0;
        for (int index = from, end = Math.min(until, limit()); index < end; index++) {
            sum += get(index);
        }
        return sum;
    }

    private void reopen(int block) {
        while (blocks.size() <= Math.max(block, openBlock)) {
            blocks.add(ZEROS);
        }
        blocks.set(openBlock, pack(open));
        long[] packed = blocks.get(block);
        Arrays.setAll(open, offset -> unpack(packed, offset));
        openBlock = block;
    }

    private static long[] pack(long[] values) {
        int width = Long.SIZE
                - Long.numberOfLeadingZeros(Arrays.stream(values).max().orElse(0));
        long[] words = new long[width * WORDS_PER_BIT];
        for (int offset = 0; width > 0 && offset < values.length; offset++) {
            int word = offset * width / Long.SIZE;
            int shift = offset * width % Long.SIZE;
            words[word] |= values[offset] << shift;
            if (shift + width > Long.SIZE) {
                words[word + 1] |= values[offset] >>> (Long.SIZE - shift);
            }
        }
        return words;
    }

    private static long unpack(long[] words, int offset) {
        int width = words.length / WORDS_PER_BIT;
        if (width == 0) {
            return 0;
        }
        int word = offset * width / Long.SIZE;
        int shift = offset * width % Long.SIZE;
        long value = words[word] >>> shift;
        if (shift + width > Long.SIZE) {
            value |= words[word + 1] << (Long.SIZE - shift);
        }
        return value & ((1L << width) - 1);
    }
}
