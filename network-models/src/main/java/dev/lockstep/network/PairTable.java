package dev.lockstep.network;

import dev.lockstep.random.Mix;
import java.util.Arrays;

/**
 * A time for each directed pair of nodes that has one: open addressing over primitive arrays, so that a large cluster of
 * which few pairs talk takes little memory, and asking allocates nothing. Pairs whose time has expired are dropped whenever the
 * table fills up, so its size follows the messages in flight and not the pairs that ever talked.
 */
final class PairTable {

    private static final long EMPTY = -1;

    /** The time of a pair that has none: below every time, so that the next one is taken as it is. */
    static final long NONE = -1;

    /** The time of a pair that is held. */
    static final long HELD = Long.MIN_VALUE;

    private static final int FEWEST_SLOTS = 64;

    private long[] keys = filled(FEWEST_SLOTS);
    private long[] values = new long[FEWEST_SLOTS];
    private int used;
    private long expiredBeforeNanos;

    /** Guarantees that no time before this one will be passed in again, so that earlier ones are as good as {@link #NONE}. */
    void expireBefore(long timeNanos) {
        expiredBeforeNanos = timeNanos;
    }

    /** The number of pairs that it has room for. */
    int capacity() {
        return keys.length / 2;
    }

    /** Raises the pair's time to at least this one and to more than it was, and returns it; HELD if the pair is held. */
    long advance(int from, int to, long atLeast) {
        int slot = slotFor(from, to);
        long last = values[slot];
        if (last == HELD) {
            return HELD;
        }
        long next = Math.max(atLeast, last + 1);
        values[slot] = next;
        return next;
    }

    /** Holds the pair: it has no time until it is released. Returns the one that it had. */
    long hold(int from, int to) {
        int slot = slotFor(from, to);
        long last = values[slot];
        values[slot] = HELD;
        return last;
    }

    /** Gives the pair a time, whatever it had. */
    void release(int from, int to, long timeNanos) {
        // the slot first: a table that is rebuilt for it has other values
        int slot = slotFor(from, to);
        values[slot] = timeNanos;
    }

    /** Forgets the times of all pairs that this node is in. */
    void forget(int node) {
        for (int slot = 0; slot < keys.length; slot++) {
            if ((keys[slot] >>> 32) == node || (int) keys[slot] == node) {
                values[slot] = NONE;
            }
        }
    }

    /** The slot of a pair, which gets one if it has none. */
    private int slotFor(int from, int to) {
        long key = ((long) from << 32) | to;
        int slot = slotOf(key);
        if (keys[slot] == EMPTY) {
            if (2 * (used + 1) > keys.length) {
                rebuild();
                slot = slotOf(key);
            }
            used++;
            keys[slot] = key;
            values[slot] = NONE;
        }
        return slot;
    }

    private int slotOf(long key) {
        int mask = keys.length - 1;
        // eight receivers of one sender lie side by side, and step on together: a broadcast finds them in one cache
        // line
        int slot = (int) ((((key >>> 3) * Mix.GOLDEN) >>> 32) + (key & 7)) & mask;
        while (keys[slot] != key && keys[slot] != EMPTY) {
            slot = (slot + 9) & mask;
        }
        return slot;
    }

    /** Keeps the pairs that still matter, in a table that is at most a quarter full. */
    private void rebuild() {
        long[] oldKeys = keys;
        long[] oldValues = values;
        used = 0;
        for (int i = 0; i < oldKeys.length; i++) {
            used += matters(oldKeys[i], oldValues[i]) ? 1 : 0;
        }
        keys = filled(Math.max(FEWEST_SLOTS, Integer.highestOneBit(Math.max(1, 8 * used - 1))));
        values = new long[keys.length];
        for (int i = 0; i < oldKeys.length; i++) {
            if (matters(oldKeys[i], oldValues[i])) {
                int slot = slotOf(oldKeys[i]);
                keys[slot] = oldKeys[i];
                values[slot] = oldValues[i];
            }
        }
    }

    private boolean matters(long key, long value) {
        return key != EMPTY && (value == HELD || (value != NONE && value >= expiredBeforeNanos));
    }

    private static long[] filled(int length) {
        long[] keys = new long[length];
        Arrays.fill(keys, EMPTY);
        return keys;
    }
}
