package dev.lockstep.kernel.queue;

/**
 * A time window divided into buckets of equal width, a power of two in nanoseconds. Each bucket is a {@link ChunkPool}
 * chain of events in insertion order. Rungs nest: the events of a large bucket move to a finer child rung, which is
 * read before the rest of its parent.
 */
final class Rung {

    private final ChunkPool pool;
    private int[] heads = {};
    private int[] tails = {};
    private long startNanos;
    private int shift;
    private int buckets;
    private int cursor;

    /** The last instant of the window. */
    long lastNanos;

    /** A bucket with more events is spread over a child instead of being sorted. */
    int runLimit;

    /** The next coarser rung. The coarsest rung is its own parent. */
    Rung parent = this;

    Rung(ChunkPool pool) {
        this.pool = pool;
    }

    /**
     * Assigns a window to this rung, and divides it into 1 to {@code maximumBuckets} buckets. The rung must be empty.
     */
    void open(long firstNanos, long lastNanos, int maximumBuckets) {
        long span = lastNanos - firstNanos;
        this.startNanos = firstNanos;
        this.lastNanos = lastNanos;
        shift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(span / maximumBuckets));
        buckets = (int) (span >>> shift) + 1;
        cursor = 0;
        if (tails.length < buckets) {
            heads = new int[buckets];
            tails = new int[buckets];
        }
    }

    /** Adds an event, which must not be after the window. An event before the window goes to the first bucket. */
    void add(long timeNanos, long payload) {
        int bucket = bucketOf(timeNanos);
        int at = tails[bucket];
        if ((at & ChunkPool.CHUNK_MASK) == 0) {
            at = extend(bucket, at);
        }
        long[] events = pool.events;
        events[at] = timeNanos;
        events[at + 1] = payload;
        tails[bucket] = at + 2;
    }

    private int bucketOf(long timeNanos) {
        return (int) (Math.max(0, timeNanos - startNanos) >>> shift);
    }

    private int extend(int bucket, int tail) {
        int at = pool.extend(tail);
        if (tail == 0) {
            heads[bucket] = at >> ChunkPool.CHUNK_SHIFT;
        }
        return at;
    }

    /**
     * Adds a chain of events that all have the given time. Takes O(1) time if the chain starts at a chunk boundary and
     * its bucket is empty.
     */
    void addChain(long timeNanos, int head, int position, int tail) {
        int bucket = bucketOf(timeNanos);
        boolean isAligned = (position & ChunkPool.CHUNK_MASK) == 0;
        if (isAligned && tails[bucket] == 0) {
            heads[bucket] = head;
            tails[bucket] = tail;
            return;
        }
        int chunk = head;
        int at = position;
        while (true) {
            int end = ChunkPool.endOf(chunk, tail);
            int following = pool.next[chunk];
            for (; at < end; at += 2) {
                add(timeNanos, pool.events[at + 1]);
            }
            pool.release(chunk);
            if (end == tail) {
                return;
            }
            chunk = following;
            at = chunk << ChunkPool.CHUNK_SHIFT;
        }
    }

    boolean isCoarsest() {
        return parent == this;
    }

    /** Advances to the first non-empty bucket at or after the current one. Returns false if there is none. */
    boolean seek() {
        while (cursor < buckets && tails[cursor] == 0) {
            cursor++;
        }
        return cursor < buckets;
    }

    /** Returns whether the current bucket and all later ones are empty. */
    boolean isEmpty() {
        for (int bucket = cursor; bucket < buckets; bucket++) {
            if (tails[bucket] != 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the first chunk of the current bucket. */
    int head() {
        return heads[cursor];
    }

    /** Returns the tail of the current bucket. */
    int tail() {
        return tails[cursor];
    }

    /** Empties the current bucket, and transfers ownership of its chain to the caller. */
    void take() {
        tails[cursor] = 0;
    }

    /** Returns the last instant of the current bucket. */
    long bucketLastNanos() {
        return cursor == buckets - 1 ? lastNanos : startNanos + ((cursor + 1L) << shift) - 1;
    }
}
