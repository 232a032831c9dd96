package dev.lockstep.kernel.queue;

/** A FIFO queue of events that all have the same time. Adding and removing take O(1) time. */
final class InstantFifo {

    private final ChunkPool pool;
    private long timeNanos;
    private int head;
    private int position;
    private int tail;

    InstantFifo(ChunkPool pool) {
        this.pool = pool;
    }

    boolean isEmpty() {
        return tail == 0;
    }

    /** Returns the time of the events, or {@link Long#MAX_VALUE} if the queue is empty. */
    long firstNanos() {
        return tail == 0 ? Long.MAX_VALUE : timeNanos;
    }

    /** Returns whether an event with this time may be added. */
    boolean accepts(long time) {
        return tail == 0 || timeNanos == time;
    }

    /** Adds an event, whose time must satisfy {@link #accepts}. */
    void add(long time, long payload) {
        int at = tail;
        if ((at & ChunkPool.CHUNK_MASK) == 0) {
            at = pool.extend(at);
            if (tail == 0) {
                timeNanos = time;
                head = at >> ChunkPool.CHUNK_SHIFT;
                position = at;
            }
        }
        pool.events[at] = time;
        pool.events[at + 1] = payload;
        tail = at + 2;
    }

    /** Takes ownership of a chain of events that all have the given time. The queue must be empty. */
    void fill(int chainHead, int chainTail, long time) {
        head = chainHead;
        position = chainHead << ChunkPool.CHUNK_SHIFT;
        tail = chainTail;
        timeNanos = time;
    }

    /** Removes the first event and returns its payload. */
    long remove() {
        int at = position;
        long payload = pool.events[at + 1];
        position = at + 2;
        if (position == ChunkPool.endOf(head, tail)) {
            dropHead();
        }
        return payload;
    }

    private void dropHead() {
        boolean last = position == tail;
        int following = pool.next[head];
        pool.release(head);
        if (last) {
            tail = 0;
        } else {
            head = following;
            position = following << ChunkPool.CHUNK_SHIFT;
        }
    }

    /** Moves all events to a rung. */
    void moveTo(Rung rung) {
        rung.addChain(timeNanos, head, position, tail);
        tail = 0;
    }
}
