package dev.lockstep.statemachine;

import dev.lockstep.node.Payloads;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.Value;
import dev.lockstep.statemachine.PartitionNode.Branch;
import dev.lockstep.statemachine.PartitionNode.Leaf;
import java.util.Arrays;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A small partition of unmodified {@link InitialRecords}, stored as their record numbers. It represents a
 * {@link Branch}, which is built when a write descends into it. Immutable.
 */
final class ComputedPartition implements Payloads.Holder, InitialRecords.Unbuilt {

    /** Bounds the work of the first write to a partition. */
    private static final int MAX_RECORDS = 128;

    /** A version that no map owns, so that no map modifies these nodes in place. */
    private static final Object FROZEN = new Object();

    final long hash;
    final long sizeBytes;

    private final InitialRecords records;
    private final int[] numbers;
    private final int depth;

    private ComputedPartition(InitialRecords records, int[] numbers, int depth) {
        this.records = records;
        this.numbers = numbers;
        this.depth = depth;
        long hashes = 0;
        long bytes = 0;
        for (int number : numbers) {
            String key = records.key(number);
            Value value = records.value(number);
            hashes += KeyValueWeight.INSTANCE.hash(key, value);
            bytes += KeyValueWeight.INSTANCE.sizeBytes(key, value);
        }
        this.hash = hashes;
        this.sizeBytes = bytes;
    }

    /** Returns the root of a tree that is equivalent to one built by inserting each record. */
    static @Nullable Object tree(InitialRecords records) {
        return node(records, entries(records, records.numbers().toArray()), 0);
    }

    /** Returns the size of the records, which a run without payloads reports as missing from the heap. */
    @Override
    public int payloadBytes() {
        return (int) Math.min(Integer.MAX_VALUE, sizeBytes);
    }

    @Override
    public byte @Nullable [] payload() {
        return null;
    }

    @Override
    public InitialRecords records() {
        return records;
    }

    @Override
    public void forEachNumber(IntConsumer action) {
        for (int number : numbers) {
            action.accept(number);
        }
    }

    int count() {
        return numbers.length;
    }

    /** Returns the value of a key whose path leads to this partition, or null. */
    @Nullable
    Value get(String key) {
        return records.valueOf(key);
    }

    Branch expand() {
        return branch(records, entries(records, numbers), depth);
    }

    /**
     * Returns the node of a partition below this one, without building its siblings.
     *
     * @param path the low-order bits that the key hashes in that partition have in common
     */
    @Nullable
    Object descendant(int level, int path) {
        int mask = (int) ((1L << (level * PartitionNode.BITS)) - 1);
        int count = 0;
        long[] matches = new long[numbers.length];
        for (int number : numbers) {
            long entry = entry(records, number);
            if ((keyHash(entry) & mask) == path) {
                matches[count++] = entry;
            }
        }
        return node(records, Arrays.copyOf(matches, count), level);
    }

    /** Returns whether a branch on the path to this partition has exactly its entries, judging by their digest. */
    boolean isEquivalentTo(Branch branch, int branchDepth) {
        return branchDepth == depth && branch.hash == hash && branch.sizeBytes == sizeBytes;
    }

    private static long[] entries(InitialRecords records, int[] numbers) {
        long[] entries = new long[numbers.length];
        Arrays.setAll(entries, i -> entry(records, numbers[i]));
        return entries;
    }

    /** Packs a record into a long: the hash of its key in the high half, and its number in the low half. */
    private static long entry(InitialRecords records, int number) {
        return ((long) VersionedMap.spread(records.keyHashCode(number)) << Integer.SIZE) | number;
    }

    private static int keyHash(long entry) {
        return (int) (entry >> Integer.SIZE);
    }

    private static @Nullable Object node(InitialRecords records, long[] entries, int depth) {
        if (haveOneHash(entries)) {
            Leaf<Value> chain = null;
            for (long entry : entries) {
                chain = new Leaf<>(records.key((int) entry), records.value((int) entry), keyHash(entry), chain);
            }
            return chain;
        }
        if (entries.length > MAX_RECORDS) {
            return branch(records, entries, depth);
        }
        int[] numbers = new int[entries.length];
        Arrays.setAll(numbers, i -> (int) entries[i]);
        return new ComputedPartition(records, numbers, depth);
    }

    private static boolean haveOneHash(long[] entries) {
        for (long entry : entries) {
            if (keyHash(entry) != keyHash(entries[0])) {
                return false;
            }
        }
        return true;
    }

    private static Branch branch(InitialRecords records, long[] entries, int depth) {
        int[] counts = new int[PartitionNode.WIDTH];
        for (long entry : entries) {
            counts[PartitionNode.slot(keyHash(entry), depth)]++;
        }
        long[][] bySlot = new long[PartitionNode.WIDTH][];
        Arrays.setAll(bySlot, slot -> new long[counts[slot]]);
        for (long entry : entries) {
            int slot = PartitionNode.slot(keyHash(entry), depth);
            bySlot[slot][--counts[slot]] = entry;
        }
        Branch branch = new Branch(FROZEN);
        for (int slot = 0; slot < PartitionNode.WIDTH; slot++) {
            Object child = node(records, bySlot[slot], depth + 1);
            branch.set(slot, child);
            branch.hash += PartitionNode.hash(child, KeyValueWeight.INSTANCE);
            branch.sizeBytes += PartitionNode.sizeBytes(child, KeyValueWeight.INSTANCE);
        }
        return branch;
    }
}
