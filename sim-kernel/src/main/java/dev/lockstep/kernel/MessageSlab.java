package dev.lockstep.kernel;

import dev.lockstep.node.Damaged;
import dev.lockstep.node.Message;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Stores messages that are in flight or in an inbox or a worker's queue, and expired timers that are in an inbox. Each occupies
 * one entry in a set of arrays, and entries can be linked into chains.
 *
 * <p>Entries are allocated sequentially within a block, and a block is reused once all of its entries are released.
 * Messages that are sent together are therefore adjacent: a large broadcast writes memory sequentially, whereas a free
 * list of single entries would scatter it. In return, one delayed message pins its whole block.
 */
final class MessageSlab {

    static final int NIL = -1;

    private static final long LOW_HALF = 0xFFFFFFFFL;

    /** A block of 32 entries fills 16 cache lines. */
    private static final int BLOCK_BITS = 5;

    private static final int BLOCK_ENTRIES = 1 << BLOCK_BITS;

    /** Longs per entry: half a cache line. */
    private static final int STRIDE = 4;

    /** The number of padding longs. Together with the array header, they keep entries from straddling cache lines. */
    private static final int FIRST = 2;

    private static final int ENDS = FIRST;
    private static final int HASH = FIRST + 1;
    private static final int CAUSE = FIRST + 2;
    /** The size in the high half, and the next entry of the chain in the low half. */
    private static final int SIZE_AND_NEXT = FIRST + 3;

    private @Nullable Message[] messages = new Message[64];
    private long[] table = new long[64 * STRIDE + FIRST];
    /** For a block in use, the number of entries not yet released. For a free block, the next free block. */
    private int[] blocks = new int[64 / BLOCK_ENTRIES];

    private int freeBlock = NIL;
    /** The number of entries in all blocks allocated so far. */
    private int used;
    /** The next entry to allocate, unless it is at a block boundary. */
    private int next;

    private int size;

    /** Returns the number of entries in use. */
    int size() {
        return size;
    }

    /** Returns the peak number of entries in blocks that were in use simultaneously. */
    int highWater() {
        return used;
    }

    /** Allocates an entry for a message. */
    int add(int from, int to, Message message, long contentHash, int sizeBytes, long causeEvent) {
        int entry = allocate();
        messages[entry] = message;
        int at = entry * STRIDE;
        table[at + ENDS] = (long) from << 32 | (to & LOW_HALF);
        table[at + HASH] = contentHash;
        table[at + CAUSE] = causeEvent;
        table[at + SIZE_AND_NEXT] = (long) sizeBytes << 32 | (NIL & LOW_HALF);
        return entry;
    }

    /** Allocates an entry for an expired timer. */
    int addTimer(int slot, long causeEvent) {
        int entry = allocate();
        int at = entry * STRIDE;
        table[at + ENDS] = slot;
        table[at + CAUSE] = causeEvent;
        table[at + SIZE_AND_NEXT] = NIL & LOW_HALF;
        return entry;
    }

    void release(int entry) {
        messages[entry] = null;
        size--;
        int block = entry >> BLOCK_BITS;
        if (--blocks[block] == 0) {
            blocks[block] = freeBlock;
            freeBlock = block;
        }
    }

    /**
     * Prefetches an entry and its message's object header, and returns a value that depends on both; see
     * {@link Prefetcher}.
     */
    long touch(int entry) {
        int at = entry * STRIDE;
        long sum = table[at + ENDS];
        return messages[entry] instanceof Damaged ? sum + 1 : sum;
    }

    /** Returns the entry's message, or null if the entry is an expired timer. */
    @Nullable
    Message message(int entry) {
        return messages[entry];
    }

    /** Returns the message of an entry that is known to hold one. */
    Message requireMessage(int entry) {
        Message message = messages[entry];
        if (message == null) {
            throw new IllegalStateException("entry " + entry + " holds no message");
        }
        return message;
    }

    int from(int entry) {
        return (int) (table[entry * STRIDE + ENDS] >> 32);
    }

    int to(int entry) {
        return (int) table[entry * STRIDE + ENDS];
    }

    int timerSlot(int entry) {
        return (int) table[entry * STRIDE + ENDS];
    }

    long contentHash(int entry) {
        return table[entry * STRIDE + HASH];
    }

    long cause(int entry) {
        return table[entry * STRIDE + CAUSE];
    }

    int sizeBytes(int entry) {
        return (int) (table[entry * STRIDE + SIZE_AND_NEXT] >> 32);
    }

    int next(int entry) {
        return (int) table[entry * STRIDE + SIZE_AND_NEXT];
    }

    void setNext(int entry, int next) {
        int at = entry * STRIDE + SIZE_AND_NEXT;
        table[at] = (table[at] & ~LOW_HALF) | (next & LOW_HALF);
    }

    private int allocate() {
        if (next % BLOCK_ENTRIES == 0) {
            next = allocateBlock() << BLOCK_BITS;
        }
        size++;
        return next++;
    }

    private int allocateBlock() {
        int block = freeBlock;
        if (block == NIL) {
            block = newBlock();
        } else {
            freeBlock = blocks[block];
        }
        blocks[block] = BLOCK_ENTRIES;
        return block;
    }

    private int newBlock() {
        if (used == messages.length) {
            int capacity = Math.multiplyExact(used, 2);
            blocks = Arrays.copyOf(blocks, capacity >> BLOCK_BITS);
            messages = Arrays.copyOf(messages, capacity);
            table = Arrays.copyOf(table, Math.multiplyExact(capacity, STRIDE) + FIRST);
        }
        int block = used >> BLOCK_BITS;
        used += BLOCK_ENTRIES;
        return block;
    }
}
