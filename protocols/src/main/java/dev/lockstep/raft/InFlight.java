package dev.lockstep.raft;

import static dev.lockstep.node.NodeAssertions.checkAtMost;

import java.util.Arrays;

/**
 * The messages with entries that are on the way to one follower: sent, and not known to be stored there in full. They are
 * kept in the order of the log in a ring, so adding one and taking off what is stored cost constant time each.
 */
final class InFlight {

    // by message: its last entry, and how many entries and bytes were sent up to its end since the last clear
    private static final int LAST_INDEX = 0;
    private static final int ENTRIES_THROUGH = 1;
    private static final int BYTES_THROUGH = 2;
    private static final int STRIDE = 3;

    private long[] ring = new long[2 * STRIDE];
    private int oldest;
    private int count;

    private long sentEntries;
    private long sentBytes;
    private long storedEntries;
    private long storedBytes;

    /** Messages on the way. */
    int messages() {
        return count;
    }

    /** Entries on the way. */
    long entries() {
        return sentEntries - storedEntries;
    }

    /** Bytes of entries on the way. */
    long bytes() {
        return sentBytes - storedBytes;
    }

    /** A message leaves, behind those that are on the way. */
    void add(long lastIndex, int entries, long bytes) {
        if (count > 0) {
            checkAtMost(ring[slot(count - 1) + LAST_INDEX], lastIndex - entries, "messages in flight do not overlap");
        }
        if (count * STRIDE == ring.length) {
            grow();
        }
        sentEntries += entries;
        sentBytes += bytes;
        int slot = slot(count);
        ring[slot + LAST_INDEX] = lastIndex;
        ring[slot + ENTRIES_THROUGH] = sentEntries;
        ring[slot + BYTES_THROUGH] = sentBytes;
        count++;
    }

    /** The follower has stored all entries up to this one. Returns how many messages are off the way with that. */
    int storedUpTo(long index) {
        int before = count;
        while (count > 0 && ring[oldest + LAST_INDEX] <= index) {
            storedEntries = ring[oldest + ENTRIES_THROUGH];
            storedBytes = ring[oldest + BYTES_THROUGH];
            oldest = slot(1);
            count--;
        }
        checkAtMost(count, entries(), "each message in flight has an entry");
        return before - count;
    }

    /** Nothing of it counts any more: it will be sent again. */
    void clear() {
        count = 0;
        storedEntries = sentEntries;
        storedBytes = sentBytes;
    }

    private int slot(int position) {
        int slot = oldest + position * STRIDE;
        return slot < ring.length ? slot : slot - ring.length;
    }

    /** Twice the room, the oldest message first. */
    private void grow() {
        long[] grown = Arrays.copyOfRange(ring, oldest, oldest + 2 * ring.length);
        System.arraycopy(ring, 0, grown, ring.length - oldest, oldest);
        ring = grown;
        oldest = 0;
    }
}
