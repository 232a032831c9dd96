package dev.lockstep.kernel.queue;

import java.util.Arrays;

/**
 * The events of one bucket, sorted and read from front to back. A counting pass distributes them into about as many
 * cells as there are events. That leaves each event close to its final position, and an insertion sort finishes.
 */
final class SortedRun {

    /** Cells with more events are merge-sorted first, because insertion would take quadratic time. */
    private static final int CROWDED_CELL = 24;

    private final ChunkPool pool;
    private long[] events = new long[ChunkPool.CHUNK_LONGS];
    private int[] cells = new int[1];
    private int from;
    private int to;

    SortedRun(ChunkPool pool) {
        this.pool = pool;
    }

    boolean isEmpty() {
        return from == to;
    }

    /** Returns the time of the first event. The run must not be empty. */
    long firstNanos() {
        return events[from];
    }

    /** Removes the first event and returns its payload. */
    long remove() {
        int at = from;
        from = at + 2;
        return events[at + 1];
    }

    /** Copies as many of the first payloads as fit from {@code offset} on, and returns their number. */
    int copyPayloads(long[] payloads, int offset) {
        int count = Math.min(payloads.length - offset, (to - from) / 2);
        for (int i = 0; i < count; i++) {
            payloads[offset + i] = events[from + 2 * i + 1];
        }
        return count;
    }

    /**
     * Sorts the events of a chain into this run, and returns its chunks to the pool. The run must be empty.
     *
     * @param firstNanos the earliest time in the chain
     * @param lastNanos the latest time in the chain, which must be greater than {@code firstNanos}
     */
    void fill(int head, int tail, int count, long firstNanos, long lastNanos) {
        if (events.length < 2 * count) {
            events = new long[Math.max(2 * count, events.length + (events.length >> 1))];
        }
        from = 0;
        to = 2 * count;
        int cellBits = Integer.SIZE - Integer.numberOfLeadingZeros(count - 1);
        int spanBits = Long.SIZE - Long.numberOfLeadingZeros(lastNanos - firstNanos);
        int shift = Math.max(0, spanBits - cellBits);
        int used = (int) ((lastNanos - firstNanos) >>> shift) + 1;
        int largest = count(head, tail, firstNanos, shift, used);
        distribute(head, tail, firstNanos, shift);
        if (largest > CROWDED_CELL) {
            sortCrowdedCells(used);
        }
        PairSort.insertion(events, 0, to);
    }

    /** Counts the events of each cell and converts the counts to start positions. Returns the largest count. */
    private int count(int head, int tail, long firstNanos, int shift, int used) {
        if (cells.length < used) {
            cells = new int[used];
        } else {
            Arrays.fill(cells, 0, used, 0);
        }
        long[] source = pool.events;
        int chunk = head;
        while (true) {
            int end = ChunkPool.endOf(chunk, tail);
            for (int at = chunk << ChunkPool.CHUNK_SHIFT; at < end; at += 2) {
                cells[(int) ((source[at] - firstNanos) >>> shift)]++;
            }
            if (end == tail) {
                break;
            }
            chunk = pool.next[chunk];
        }
        int largest = 0;
        int position = 0;
        for (int cell = 0; cell < used; cell++) {
            int count = cells[cell];
            largest = Math.max(largest, count);
            cells[cell] = position;
            position += 2 * count;
        }
        return largest;
    }

    /**
     * Moves each event to the next free position of its cell, leaving the end position of each cell in {@link #cells}.
     */
    private void distribute(int head, int tail, long firstNanos, int shift) {
        long[] source = pool.events;
        long[] target = events;
        int[] positions = cells;
        int chunk = head;
        while (true) {
            int end = ChunkPool.endOf(chunk, tail);
            for (int at = chunk << ChunkPool.CHUNK_SHIFT; at < end; at += 2) {
                int cell = (int) ((source[at] - firstNanos) >>> shift);
                int position = positions[cell];
                positions[cell] = position + 2;
                target[position] = source[at];
                target[position + 1] = source[at + 1];
            }
            int following = pool.next[chunk];
            pool.release(chunk);
            if (end == tail) {
                return;
            }
            chunk = following;
        }
    }

    private void sortCrowdedCells(int used) {
        int start = 0;
        for (int cell = 0; cell < used; cell++) {
            int end = cells[cell];
            if (end - start > 2 * CROWDED_CELL) {
                PairSort.merge(events, start, end);
            }
            start = end;
        }
    }
}
