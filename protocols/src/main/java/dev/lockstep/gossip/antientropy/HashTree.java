package dev.lockstep.gossip.antientropy;

import static dev.lockstep.node.NodeAssertions.checkEqual;

import java.util.Arrays;

/**
 * The digest of a map: a tree of hashes with 16 children below each. The leaf of a key is chosen by the hash of the key; a
 * hash combines those of all entries below it, such that one that comes or goes changes one hash of each level.
 */
final class HashTree {

    static final int FAN_OUT = 16;
    private static final int BITS = 4;
    private static final long[] NO_LEAVES = {};

    private final int depth;
    /** The hashes of the levels above the leaves. */
    private final long[][] levels;

    /** By parent, a bit for each of its leaves that ever had an entry. Most leaves of a small map never do. */
    private final char[] usedLeaves;
    /** By parent, the hashes of those leaves in order. */
    private final long[][] leaves;

    /**
     * The tree of an empty map.
     *
     * @param depth levels below the root, at least 1
     */
    HashTree(int depth) {
        this.depth = depth;
        this.levels = new long[depth][];
        for (int level = 0; level < depth; level++) {
            levels[level] = new long[1 << (BITS * level)];
        }
        this.usedLeaves = new char[levels[depth - 1].length];
        this.leaves = new long[usedLeaves.length][];
        Arrays.fill(leaves, NO_LEAVES);
    }

    int depth() {
        return depth;
    }

    long root() {
        return levels[0][0];
    }

    long hash(int level, int index) {
        if (level < depth) {
            return levels[level][index];
        }
        return isUsed(index) ? leaves[index >>> BITS][position(index)] : 0;
    }

    /** The number of leading bits of a key's hash that select its leaf. */
    int leafBits() {
        return BITS * depth;
    }

    int leafOf(long keyHash) {
        return (int) (keyHash >>> (Long.SIZE - leafBits()));
    }

    /** An entry with this hash came to a leaf, or went from it. */
    void toggle(int leaf, long entryHash) {
        int index = leaf >>> BITS;
        int position = position(leaf);
        if (!isUsed(leaf)) {
            long[] fewer = leaves[index];
            leaves[index] = new long[fewer.length + 1];
            System.arraycopy(fewer, 0, leaves[index], 0, position);
            System.arraycopy(fewer, position, leaves[index], position + 1, fewer.length - position);
            usedLeaves[index] = (char) (usedLeaves[index] | bit(leaf));
        }
        checkEqual(leaves[index].length, Integer.bitCount(usedLeaves[index]), "each used leaf has a hash");
        leaves[index][position] ^= entryHash;
        for (int level = depth - 1; level >= 0; level--) {
            levels[level][index] ^= entryHash;
            index >>>= BITS;
        }
    }

    private boolean isUsed(int leaf) {
        return (usedLeaves[leaf >>> BITS] & bit(leaf)) != 0;
    }

    /** The number of used leaves before this one below its parent. */
    private int position(int leaf) {
        return Integer.bitCount(usedLeaves[leaf >>> BITS] & (bit(leaf) - 1));
    }

    private static int bit(int leaf) {
        return 1 << (leaf & (FAN_OUT - 1));
    }
}
