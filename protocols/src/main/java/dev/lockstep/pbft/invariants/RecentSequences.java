package dev.lockstep.pbft.invariants;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A map that retains values for only the most recent sequence numbers, backed by a growable ring buffer. */
final class RecentSequences<V> {

    /** Larger than the log size of any tested configuration. */
    private static final int MAX_SIZE = 4096;

    private List<@Nullable Entry<V>> ring = emptyRing(16);
    private long lowest = Long.MAX_VALUE;
    private long highest;

    private record Entry<V>(long sequence, V value) {}

    /**
     * Returns whether a sequence number is within the retained range: not evicted, and not below the lowest one stored.
     */
    boolean covers(long sequence) {
        return sequence >= lowest && sequence > highest - MAX_SIZE;
    }

    /** Returns whether storing this sequence number would move all present ones out of the retained range. */
    boolean isOutdatedBy(long sequence) {
        return highest <= sequence - MAX_SIZE;
    }

    @Nullable
    V get(long sequence) {
        Entry<V> entry = ring.get(slot(sequence));
        return entry != null && entry.sequence == sequence ? entry.value : null;
    }

    /** Returns the value for a sequence number, creating it if it is absent. */
    V get(long sequence, Supplier<V> factory) {
        V value = get(sequence);
        if (value == null) {
            value = factory.get();
            put(sequence, value);
        }
        return value;
    }

    /** Stores a value, unless a later sequence number occupies its position in the ring. */
    void put(long sequence, V value) {
        lowest = Math.min(lowest, sequence);
        highest = Math.max(highest, sequence);
        while (ring.size() < MAX_SIZE && highest - lowest >= ring.size()) {
            grow();
        }
        Entry<V> present = ring.get(slot(sequence));
        if (present == null || present.sequence <= sequence) {
            ring.set(slot(sequence), new Entry<>(sequence, value));
        }
    }

    private void grow() {
        List<@Nullable Entry<V>> old = ring;
        ring = emptyRing(2 * old.size());
        for (Entry<V> entry : old) {
            if (entry != null) {
                ring.set(slot(entry.sequence), entry);
            }
        }
    }

    private int slot(long sequence) {
        return (int) sequence & (ring.size() - 1);
    }

    private List<@Nullable Entry<V>> emptyRing(int size) {
        List<@Nullable Entry<V>> empty = new ArrayList<>(size);
        while (empty.size() < size) {
            empty.add(null);
        }
        return empty;
    }
}
