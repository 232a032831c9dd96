package dev.lockstep.gossip.rumor;

import dev.lockstep.random.Mix;

/**
 * A growing set of numbers: the first in a field, the others by open addressing over one array. A million nodes have a set with one
 * number each, and an array would cost each look a cache miss.
 */
final class LongSet {
    private static final long[] NO_SLOTS = {0};

    /** Numbers are kept plus one if they are not negative, so that 0 marks a free place. */
    private long first;

    private long[] slots;
    private int size;

    LongSet() {
        this(1);
    }

    /** A set that does not grow up to so many numbers. */
    LongSet(int expected) {
        slots = expected <= 1 ? NO_SLOTS : new long[Integer.highestOneBit(3 * expected)];
    }

    boolean contains(long number) {
        return first == stored(number) || slots[find(stored(number))] != 0;
    }

    /** Adds a number; says whether it was not there. */
    boolean add(long number) {
        if (contains(number)) {
            return false;
        }
        long stored = stored(number);
        if (first == 0) {
            first = stored;
            return true;
        }
        size++;
        // one slot stays free, where searches end
        if (size * 4 >= slots.length * 3) {
            grow();
        }
        slots[find(stored)] = stored;
        return true;
    }

    /** The slot of a number, or the free one where the search for it ends. */
    private int find(long stored) {
        int mask = slots.length - 1;
        int slot = (int) Mix.mix64(stored) & mask;
        while (slots[slot] != 0 && slots[slot] != stored) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void grow() {
        long[] old = slots;
        slots = new long[old.length * 2];
        for (long stored : old) {
            if (stored != 0) {
                slots[find(stored)] = stored;
            }
        }
    }

    private static long stored(long number) {
        return number < 0 ? number : number + 1;
    }
}
