package dev.lockstep.raft;

import dev.lockstep.node.ListView;
import dev.lockstep.random.Mix;
import java.util.Arrays;
import java.util.List;

/**
 * An immutable sequence of consecutive log entries, shared between messages and events. Taking a sub-slice copies
 * nothing.
 */
public final class LogSlice implements ListView {

    /** The empty slice. */
    public static final LogSlice EMPTY = new LogSlice(new LogEntry[0], 0, 0);

    private final LogEntry[] entries;
    private final int from;
    private final int to;

    private LogSlice(LogEntry[] entries, int from, int to) {
        this.entries = entries;
        this.from = from;
        this.to = to;
    }

    /** Returns a slice of the given entries. */
    public static LogSlice of(LogEntry... entries) {
        return new LogSlice(entries.clone(), 0, entries.length);
    }

    /** Copies {@code count} entries from a ring buffer, starting at slot {@code from} and wrapping around. */
    static LogSlice copyOfRing(LogEntry[] ring, int from, int count) {
        LogEntry[] copy = new LogEntry[count];
        // Most slices have only a few entries, for which a loop is faster than arraycopy.
        for (int i = 0; i < count; i++) {
            copy[i] = ring[from + i < ring.length ? from + i : from + i - ring.length];
        }
        return new LogSlice(copy, 0, count);
    }

    /** Returns the number of entries. */
    public int size() {
        return to - from;
    }

    /** Returns whether this slice has no entries. */
    public boolean isEmpty() {
        return from == to;
    }

    /**
     * Returns the entry at a position in this slice.
     *
     * @param position the zero-based position, not a log index
     * @throws IndexOutOfBoundsException if the position is out of range
     */
    public LogEntry get(int position) {
        if (position < 0 || position >= size()) {
            throw new IndexOutOfBoundsException("position " + position + " of " + size());
        }
        return entries[from + position];
    }

    /** Returns this slice without its first {@code count} entries. */
    public LogSlice skip(int count) {
        return count == 0 ? this : new LogSlice(entries, from + count, to);
    }

    /** Returns the total size of the entries on the wire. */
    public int sizeBytes() {
        int size = 0;
        for (int i = from; i < to; i++) {
            size += entries[i].sizeBytes();
        }
        return size;
    }

    /** Returns an order-dependent hash of the entries. */
    public long hash() {
        long hash = size();
        for (int i = from; i < to; i++) {
            hash = Mix.mix(hash, entries[i].hash());
        }
        return hash;
    }

    /** Returns the entries as an unmodifiable list. */
    @Override
    public List<LogEntry> toList() {
        return List.of(Arrays.copyOfRange(entries, from, to));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LogSlice that && Arrays.equals(entries, from, to, that.entries, that.from, that.to);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(hash());
    }

    @Override
    public String toString() {
        return toList().toString();
    }
}
