package dev.lockstep.gossip.rumor;

import dev.lockstep.random.Mix;
import java.util.stream.LongStream;

/**
 * An add-only set of longs. The first element is stored inline and the rest in an open-addressed table. In large runs a
 * million nodes each hold one element, and an array would add a cache miss to every lookup.
 */
final class LongSet {
    private static final long[] NO_SLOTS = {0};

    /** The first element. Non-negative values are stored incremented by one, so that 0 marks an empty slot. */
    private long first;

    private long[] slots = NO_SLOTS;
    private int size;

    boolean contains(long number) {
        return first == encoded(number) || slots[find(encoded(number))] != 0;
    }

    /** Adds a value and returns whether it was absent. */
    boolean add(long number) {
        if (contains(number)) {
            return false;
        }
        long encoded = encoded(number);
        if (first == 0) {
            first = encoded;
            return true;
        }
        size++;
        // keep at least one slot empty so that probing terminates
        if (size * 4 >= slots.length * 3) {
            grow();
        }
        slots[find(encoded)] = encoded;
        return true;
    }

    /** Returns the largest value, or {@link Long#MIN_VALUE} if there is none. */
    long highest() {
        return LongStream.concat(LongStream.of(first), LongStream.of(slots))
                .filter(encoded -> encoded != 0)
                .map(encoded -> encoded < 0 ? encoded : encoded - 1)
                .max()
                .orElse(Long.MIN_VALUE);
    }

    /** Returns the slot that holds the value, or the empty slot at which probing ends. */
    private int find(long encoded) {
        int mask = slots.length - 1;
        int slot = firstSlot(encoded, slots.length);
        while (slots[slot] != 0 && slots[slot] != encoded) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    /** Returns where probing starts in a table. Fibonacci hashing gives consecutive ids almost no collisions. */
    static int firstSlot(long number, int slotCount) {
        return (int) ((((number * Mix.GOLDEN) >>> Integer.SIZE) * slotCount) >>> Integer.SIZE);
    }

    private void grow() {
        long[] old = slots;
        slots = new long[old.length * 2];
        for (long encoded : old) {
            if (encoded != 0) {
                slots[find(encoded)] = encoded;
            }
        }
    }

    private static long encoded(long number) {
        return number < 0 ? number : number + 1;
    }
}
