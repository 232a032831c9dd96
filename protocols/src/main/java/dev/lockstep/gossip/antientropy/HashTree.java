package dev.lockstep.gossip.antientropy;

import static dev.lockstep.node.NodeAssertions.checkEqual;

import java.util.Arrays;

/**
 * A 16-ary hash tree (Merkle tree) over a map. A key's hash selects its leaf. Each tree node holds the XOR of the
 * hashes of all entries below it, so adding or removing an entry updates one hash per level.
 */
final class HashTree {

    static final int FAN_OUT = 16;
    private static final int BITS = 4;
    private static final long[] NO_LEAVES = {};

    private final int depth;
    /** The hashes of the levels above the leaves. */
    private final long[][] levels;

    /**
     * For each parent of leaves, a bitmap of the leaves that have ever held an entry. In a small map most leaves never
     * do.
     */
    private final char[] usedLeaves;
    /** For each parent of leaves, the hashes of its used leaves in order. */
    private final long[][] leaves;

    private int usedLeafCount;
    /** The hashes of all leaves. They replace {@link #leaves} once a quarter of the leaves are used. */
    private long[] denseLeaves = NO_LEAVES;

    /**
     * Creates the tree of an empty map.
     *
     * @param depth the number of levels below the root; at least 1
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

    /** Takes the hashes of a tree of the same depth. */
    void copyFrom(HashTree other) {
        Arrays.setAll(levels, level -> other.levels[level].clone());
        System.arraycopy(other.usedLeaves, 0, usedLeaves, 0, usedLeaves.length);
        Arrays.setAll(leaves, parent -> copy(other.leaves[parent]));
        usedLeafCount = other.usedLeafCount;
        denseLeaves = copy(other.denseLeaves);
    }

    private static long[] copy(long[] hashes) {
        return hashes.length == 0 ? NO_LEAVES : hashes.clone();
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
        if (denseLeaves.length > 0) {
            return denseLeaves[index];
        }
        return isUsed(index) ? leaves[index >>> BITS][position(index)] : 0;
    }

    /** Copies the hashes of a first child and its siblings into a range that contains only zeros. */
    void copySiblings(int level, int firstIndex, long[] into, int offset) {
        long[] hashes = level < depth ? levels[level] : denseLeaves;
        if (hashes.length > 0) {
            System.arraycopy(hashes, firstIndex, into, offset, FAN_OUT);
            return;
        }
        int used = usedLeaves[firstIndex >>> BITS];
        for (long hash : leaves[firstIndex >>> BITS]) {
            into[offset + Integer.numberOfTrailingZeros(used)] = hash;
            used &= used - 1;
        }
    }

    /** Returns the number of leading bits of a key's hash that select its leaf. */
    int leafBits() {
        return BITS * depth;
    }

    int leafOf(long keyHash) {
        return (int) (keyHash >>> (Long.SIZE - leafBits()));
    }

    /** Adds an entry's hash to a leaf or removes it; with XOR these are the same operation. */
    void toggle(int leaf, long entryHash) {
        if (denseLeaves.length > 0) {
            denseLeaves[leaf] ^= entryHash;
        } else {
            toggleSparse(leaf, entryHash);
        }
        int index = leaf;
        for (int level = depth - 1; level >= 0; level--) {
            index >>>= BITS;
            levels[level][index] ^= entryHash;
        }
    }

    private void toggleSparse(int leaf, long entryHash) {
        int index = leaf >>> BITS;
        int position = position(leaf);
        if (!isUsed(leaf)) {
            usedLeafCount++;
            long[] fewer = leaves[index];
            leaves[index] = new long[fewer.length + 1];
            System.arraycopy(fewer, 0, leaves[index], 0, position);
            System.arraycopy(fewer, position, leaves[index], position + 1, fewer.length - position);
            usedLeaves[index] = (char) (usedLeaves[index] | bit(leaf));
        }
        checkEqual(leaves[index].length, Integer.bitCount(usedLeaves[index]), "each used leaf has a hash");
        leaves[index][position] ^= entryHash;
        if (4 * usedLeafCount > FAN_OUT * leaves.length) {
            long[] all = new long[FAN_OUT * leaves.length];
            Arrays.setAll(all, each -> hash(depth, each));
            denseLeaves = all;
            Arrays.fill(leaves, NO_LEAVES);
        }
    }

    private boolean isUsed(int leaf) {
        return (usedLeaves[leaf >>> BITS] & bit(leaf)) != 0;
    }

    /** Returns the number of used leaves that precede this one under its parent. */
    private int position(int leaf) {
        return Integer.bitCount(usedLeaves[leaf >>> BITS] & (bit(leaf) - 1));
    }

    private static int bit(int leaf) {
        return 1 << (leaf & (FAN_OUT - 1));
    }
}
