package dev.lockstep.kernel.queue;

import java.util.Arrays;

/**
 * The memory for pending events: one array of longs, divided into chunks of 64 events. An event is two adjacent longs,
 * its time and its payload. Chunks are linked into chains. Freed chunks are reused in LIFO order, while they are still
 * in the cache.
 *
 * <p>A chain is identified by its first chunk and its tail, the position in {@link #events} at which the next event is
 * written. Every chunk of a chain except the last is full. If the tail is a multiple of {@link #CHUNK_LONGS}, the chain
 * needs a new chunk before the next write. Chunk 0 is never allocated, so a tail of 0 denotes the empty chain.
 */
final class ChunkPool {

    static final int CHUNK_SHIFT = 7;
    static final int CHUNK_LONGS = 1 << CHUNK_SHIFT;
    static final int CHUNK_MASK = CHUNK_LONGS - 1;

    private static final int INITIAL_CHUNKS = 2;
    private static final int MAXIMUM_CHUNKS = Integer.MAX_VALUE >> CHUNK_SHIFT;

    /** The events. The array is replaced when it grows, so callers must read this field again after {@link #extend}. */
    long[] events = new long[INITIAL_CHUNKS * CHUNK_LONGS];

    /** The successor of each chunk in its chain or in the free list. */
    int[] next = new int[INITIAL_CHUNKS];

    private int firstFree;
    private int firstUnallocated = 1;

    /**
     * Appends a chunk to the chain with the given tail, or starts a chain if the tail is 0.
     *
     * @return the position of the first event in the new chunk
     */
    int extend(int tail) {
        int chunk = firstFree;
        if (chunk != 0) {
            firstFree = next[chunk];
        } else {
            if (firstUnallocated == next.length) {
                grow();
            }
            chunk = firstUnallocated++;
        }
        if (tail != 0) {
            next[lastChunk(tail)] = chunk;
        }
        return chunk << CHUNK_SHIFT;
    }

    /** Frees a chunk. Its events remain readable until the next {@link #extend}. */
    void release(int chunk) {
        next[chunk] = firstFree;
        firstFree = chunk;
    }

    /** Returns the last chunk of the non-empty chain with the given tail. */
    static int lastChunk(int tail) {
        return (tail - 1) >> CHUNK_SHIFT;
    }

    /** Returns the position after the last event in a chunk of the chain with the given tail. */
    static int endOf(int chunk, int tail) {
        return chunk == lastChunk(tail) ? tail : (chunk + 1) << CHUNK_SHIFT;
    }

    private void grow() {
        int chunks = (int) Math.min(MAXIMUM_CHUNKS, next.length + (next.length >> 1) + 1L);
        if (chunks == next.length) {
            throw new IllegalStateException("more than " + MAXIMUM_CHUNKS * 64L + " pending events");
        }
        events = Arrays.copyOf(events, chunks << CHUNK_SHIFT);
        next = Arrays.copyOf(next, chunks);
    }
}
