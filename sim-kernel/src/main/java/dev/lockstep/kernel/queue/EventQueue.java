package dev.lockstep.kernel.queue;

import java.util.ArrayDeque;
import java.util.NoSuchElementException;

/**
 * A priority queue of events, ordered by time and then by insertion. Operations take amortised O(1) time for any
 * distribution of times. Events are stored in primitive arrays, at about 16 bytes each.
 *
 * <p>The queue is a ladder of time windows ({@link Rung}), each divided into buckets. The coarsest rung has one bucket
 * for all time. Insertion appends to a bucket without sorting. A bucket is processed when it reaches the front:
 *
 * <ul>
 *   <li>A small bucket is sorted with a counting pass ({@link SortedRun}).
 *   <li>A bucket whose events all have the same time is read in place ({@link InstantFifo}).
 *   <li>A large bucket is spread over a finer rung, whose width is derived from the bucket's events ({@link BucketStats}).
 *       Bucket widths therefore adapt at every level.
 * </ul>
 *
 * <p>Events inserted into the interval that is being read go to a small sorted buffer ({@link SideBuffer}). If that
 * overflows, the interval is too wide and is also spread over a finer rung.
 *
 * <p>All events with the same time are either in one bucket in insertion order, or in the run, the side buffer and the
 * FIFO, in that order. Moving a bucket preserves its order, so ties are stable without sequence numbers.
 *
 * <p>The ladder is based on Tang, Goh and Thng, "Ladder queue: an O(1) priority queue structure for large-scale
 * discrete event simulation", ACM TOMACS 15(3), 2005.
 */
public final class EventQueue {

    /** A bucket with more events is spread over a child rung. A run of this size still fits in the L2 cache. */
    private static final int RUN_LIMIT = 8192;

    private static final int MINIMUM_BUCKETS = 16;
    private static final int MAXIMUM_BUCKETS = 1024;
    private static final int EVENTS_PER_BUCKET = 8;
    private static final int OVERFLOW_BUCKETS = 64;

    /** The value of {@link #readLastNanos} when no interval is being read. */
    private static final long NOT_READING = -1;

    private final ChunkPool pool = new ChunkPool();
    private final SortedRun run = new SortedRun(pool);
    private final SideBuffer side = new SideBuffer();
    private final InstantFifo fifo = new InstantFifo(pool);
    private final BucketStats stats = new BucketStats(pool);

    private final ArrayDeque<Rung> unused = new ArrayDeque<>();

    private Rung finest = new Rung(pool);

    /**
     * The end of the interval being read. New events up to this time go to the side buffer or the FIFO, later ones to
     * the rungs.
     */
    private long readLastNanos = NOT_READING;

    /** The earliest time in the side buffer and the FIFO. */
    private long bufferedNanos = Long.MAX_VALUE;

    private long poppedNanos;
    private int size;

    public EventQueue() {
        finest.open(0, Long.MAX_VALUE, 1);
        finest.runLimit = SideBuffer.CAPACITY;
    }

    /**
     * Adds an event after all pending events with the same time.
     *
     * @throws IllegalArgumentException if the time is before that of the last popped event
     */
    public void add(long timeNanos, long payload) {
        if (timeNanos < poppedNanos) {
            throw new IllegalArgumentException(
                    "timeNanos=" + timeNanos + " must not be before the last popped event at " + poppedNanos);
        }
        size++;
        if (timeNanos > readLastNanos) {
            addToRungs(timeNanos, payload);
        } else {
            addToBuffers(timeNanos, payload);
        }
    }

    public boolean isEmpty() {
        return size == 0;
    }

    public int size() {
        return size;
    }

    /** Returns the time of the next event, or {@link Long#MAX_VALUE} if there is none. */
    public long peekTime() {
        if (size == 0) {
            return Long.MAX_VALUE;
        }
        if (isIntervalExhausted()) {
            advance();
        }
        return run.isEmpty() ? bufferedNanos : Math.min(run.firstNanos(), bufferedNanos);
    }

    /**
     * Removes the next event and returns its payload. Its time is then available from {@link #poppedTime()}.
     *
     * @throws NoSuchElementException if the queue is empty
     */
    public long pop() {
        if (run.isEmpty() || run.firstNanos() > bufferedNanos) {
            return popBuffered();
        }
        size--;
        poppedNanos = run.firstNanos();
        return run.remove();
    }

    /**
     * Copies the payloads of events that are likely to be popped soon, so that the caller can prefetch their data.
     * Returns the number copied, which can be 0 even if events are pending.
     */
    public int upcoming(long[] payloads) {
        // on fast links, most arrivals are in the side buffer
        int buffered = side.copyPayloads(payloads, payloads.length / 2);
        return buffered + run.copyPayloads(payloads, buffered);
    }

    /** Returns the time of the last popped event, or 0 before the first. */
    public long poppedTime() {
        return poppedNanos;
    }

    private long popBuffered() {
        if (size == 0) {
            throw new NoSuchElementException("no pending events");
        }
        if (isIntervalExhausted()) {
            advance();
            return pop();
        }
        size--;
        poppedNanos = bufferedNanos;
        long payload = side.firstNanos() == bufferedNanos && !side.isEmpty() ? side.remove() : fifo.remove();
        updateBufferedNanos();
        return payload;
    }

    private boolean isIntervalExhausted() {
        return run.isEmpty() && side.isEmpty() && fifo.isEmpty();
    }

    private void updateBufferedNanos() {
        bufferedNanos = Math.min(side.firstNanos(), fifo.firstNanos());
    }

    private void addToRungs(long timeNanos, long payload) {
        Rung rung = finest;
        while (timeNanos > rung.lastNanos) {
            rung = rung.parent;
        }
        rung.add(timeNanos, payload);
    }

    private void addToBuffers(long timeNanos, long payload) {
        boolean instant = fifo.isEmpty() ? timeNanos == poppedNanos : fifo.accepts(timeNanos);
        if (instant) {
            fifo.add(timeNanos, payload);
        } else if (side.isFull()) {
            refine();
            addToRungs(timeNanos, payload);
            return;
        } else {
            side.add(timeNanos, payload);
        }
        bufferedNanos = Math.min(bufferedNanos, timeNanos);
    }

    /** Prepares the next bucket for reading. The queue must not be empty, and the previous bucket must be exhausted. */
    private void advance() {
        do {
            while (!finest.seek()) {
                closeFinest();
            }
        } while (!read(finest));
        updateBufferedNanos();
    }

    /** Starts reading the current bucket and returns true, or spreads it over a child rung and returns false. */
    private boolean read(Rung rung) {
        int head = rung.head();
        int tail = rung.tail();
        stats.measure(head, tail);
        boolean instant = stats.firstNanos == stats.lastNanos;
        if (!instant && stats.count > rung.runLimit) {
            spread(rung, head, tail);
            return false;
        }
        rung.take();
        if (instant) {
            fifo.fill(head, tail, stats.firstNanos);
        } else {
            run.fill(head, tail, stats.count, stats.firstNanos, stats.lastNanos);
        }
        readLastNanos = rung.isCoarsest() ? stats.lastNanos : rung.bucketLastNanos();
        return true;
    }

    /** Moves the current bucket's events within a window to a finer rung. Later events stay in the bucket. */
    private void spread(Rung rung, int head, int tail) {
        long last = windowLastNanos(rung.bucketLastNanos(), stats.percentileNanos(head, tail));
        int buckets = Math.clamp(stats.count / EVENTS_PER_BUCKET, MINIMUM_BUCKETS, MAXIMUM_BUCKETS);
        rung.take();
        Rung child = openChild(stats.firstNanos, last, buckets);
        int chunk = head;
        while (true) {
            int end = ChunkPool.endOf(chunk, tail);
            for (int at = chunk << ChunkPool.CHUNK_SHIFT; at < end; at += 2) {
                long timeNanos = pool.events[at];
                (timeNanos <= last ? child : rung).add(timeNanos, pool.events[at + 1]);
            }
            int following = pool.next[chunk];
            pool.release(chunk);
            if (end == tail) {
                return;
            }
            chunk = following;
        }
    }

    /**
     * Returns the end of a child window that starts at the bucket's first event. Prefers the end of the bucket, then
     * its last event, but falls back to the 99th percentile if a few distant events would make the window too coarse.
     */
    private long windowLastNanos(long bucketLast, long percentile) {
        long first = stats.firstNanos;
        long percentileSpan = percentile - first;
        if ((bucketLast - first) / 2 <= percentileSpan) {
            return bucketLast;
        }
        return (stats.lastNanos - first) / 2 <= percentileSpan ? stats.lastNanos : percentile;
    }

    /** Spreads the interval being read over a finer rung. */
    private void refine() {
        long first = peekTime();
        while (!finest.isCoarsest() && finest.isEmpty()) {
            closeFinest();
        }
        finest.runLimit = SideBuffer.CAPACITY;
        Rung child = openChild(first, readLastNanos, OVERFLOW_BUCKETS);
        if (!fifo.isEmpty() && fifo.firstNanos() > poppedNanos) {
            fifo.moveTo(child);
        }
        while (!run.isEmpty()) {
            long timeNanos = run.firstNanos();
            child.add(timeNanos, run.remove());
        }
        while (!side.isEmpty()) {
            long timeNanos = side.firstNanos();
            child.add(timeNanos, side.remove());
        }
        if (!fifo.isEmpty()) {
            fifo.moveTo(child);
        }
        readLastNanos = NOT_READING;
        updateBufferedNanos();
    }

    private Rung openChild(long firstNanos, long lastNanos, int buckets) {
        Rung child = unused.isEmpty() ? new Rung(pool) : unused.pop();
        child.open(firstNanos, lastNanos, buckets);
        child.runLimit = RUN_LIMIT;
        child.parent = finest;
        finest = child;
        return child;
    }

    private void closeFinest() {
        unused.push(finest);
        finest = finest.parent;
    }
}
