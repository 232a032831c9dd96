package dev.lockstep.peers;

import java.util.Arrays;

/** The floor's event queue: a binary heap of times up to 39 hours, with no allocation per element. */
final class TimeHeap<T> {

    /** The low bits of a key order simultaneous elements by insertion, except when their counter wraps. */
    private static final int SEQUENCE_BITS = 16;

    private long[] keys = new long[1 << 12];
    private Object[] elements = new Object[keys.length];
    private int size;
    private int sequence;

    void add(long timeNanos, T element) {
        if (size == keys.length) {
            keys = Arrays.copyOf(keys, 2 * size);
            elements = Arrays.copyOf(elements, 2 * size);
        }
        long key = (timeNanos << SEQUENCE_BITS) | (sequence++ & ((1 << SEQUENCE_BITS) - 1));
        int hole = size++;
        while (hole > 0 && keys[(hole - 1) >> 1] > key) {
            hole = fill(hole, (hole - 1) >> 1);
        }
        keys[hole] = key;
        elements[hole] = element;
    }

    long firstTimeNanos() {
        return keys[0] >> SEQUENCE_BITS;
    }

    @SuppressWarnings("unchecked") // Only add stores elements.
    T removeFirst() {
        T first = (T) elements[0];
        int last = --size;
        int hole = 0;
        for (int child = 1; child < size; child = 2 * hole + 1) {
            if (child + 1 < size && keys[child + 1] < keys[child]) {
                child++;
            }
            if (keys[child] >= keys[last]) {
                break;
            }
            hole = fill(hole, child);
        }
        fill(hole, last);
        return first;
    }

    /** Moves an element into the hole, and returns the position that it left. */
    private int fill(int hole, int from) {
        keys[hole] = keys[from];
        elements[hole] = elements[from];
        return from;
    }
}
