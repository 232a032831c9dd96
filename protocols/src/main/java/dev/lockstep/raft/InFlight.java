package dev.lockstep.raft;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.node.NodeAssertions.checkAtMost;

import java.util.Arrays;

/**
 * The AppendEntries messages in flight to one follower: sent with entries, but not yet fully acknowledged. They are
 * stored in log order in a ring buffer, so adding and freeing a message each take constant time.
 */
final class InFlight {

    // Fields of each message: its last index, and the cumulative entries and bytes sent up to its end.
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

    int messages() {
        return count;
    }

    long entries() {
        return sentEntries - storedEntries;
    }

    /** Returns the total size of the entries in flight. */
    long bytes() {
        return sentBytes - storedBytes;
    }

    /** Records a message that follows those already in flight. */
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

    /** Frees the messages that end at or before {@code index}, and returns their number. */
    int freeUpTo(long index) {
        int before = count;
        while (count > 0 && ring[oldest + LAST_INDEX] <= index) {
            storedEntries = ring[oldest + ENTRIES_THROUGH];
            storedBytes = ring[oldest + BYTES_THROUGH];
            oldest = slot(1);
            count--;
        }
        checkAtMost(count, entries(), "each message in flight has an entry");
        check(count > 0 || (entries() == 0 && bytes() == 0), "an empty window holds no entries or bytes");
        return before - count;
    }

    /** Frees all messages, because their entries will be sent again. */
    void clear() {
        count = 0;
        storedEntries = sentEntries;
        storedBytes = sentBytes;
    }

    private int slot(int position) {
        int slot = oldest + position * STRIDE;
        return slot < ring.length ? slot : slot - ring.length;
    }

    /** Doubles the capacity, and moves the oldest message to the start. */
    private void grow() {
        long[] grown = Arrays.copyOfRange(ring, oldest, oldest + 2 * ring.length);
        System.arraycopy(ring, 0, grown, ring.length - oldest, oldest);
        ring = grown;
        oldest = 0;
    }
}
