package dev.lockstep.state;

import com.google.common.collect.Sets;
import com.google.common.primitives.Longs;
import dev.lockstep.machine.SimulatedStorage;
import dev.lockstep.node.IndexedRecord;
import dev.lockstep.node.Storage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a node's storage. Items are named {@code cell NAME} and {@code log[POSITION]}, cells first.
 *
 * @param written the contents that the node reads, including unsynced writes
 * @param synced the contents that would survive a crash that loses unsynced writes
 */
public record StorageState(Map<String, Object> written, Map<String, Object> synced) {

    /** Copies the cells, and the log records from a position on. */
    public static StorageState of(SimulatedStorage written, long nowNanos, long fromPosition) {
        Map<String, Object> items = items(written, written, fromPosition, position -> true);
        if (!written.mayHaveUnsyncedWrites(nowNanos)) {
            return new StorageState(items, items);
        }
        Storage synced = written.syncedCopy(nowNanos);
        // records that became durable out of order are shown at the positions where they were written
        LongPredicate isDurable = written.durablePositions(nowNanos);
        return new StorageState(
                items,
                isDurable == null
                        ? items(synced, synced, fromPosition, position -> true)
                        : items(synced, written, fromPosition, isDurable));
    }

    /** Returns whether an item, or its absence, would survive a crash. */
    public boolean isSynced(String name) {
        return Objects.equals(written.get(name), synced.get(name));
    }

    /** Returns the names of all items, including those whose removal is not synced. */
    public Set<String> names() {
        return Sets.union(written.keySet(), synced.keySet());
    }

    /** Reads one item by its name, in which {@code cell} is optional. Returns null if there is none. */
    public static @Nullable Object item(Storage storage, String name) {
        Long position = position(name);
        if (position == null) {
            return storage.get(name.replaceFirst("^cell ", ""), Object.class);
        }
        return position >= storage.firstPosition() && position < storage.endPosition() ? storage.read(position) : null;
    }

    /** Returns what precedes the text of an item: the index of an {@link IndexedRecord}, and otherwise nothing. */
    public static String indexOf(String name, @Nullable Object item) {
        Long position = position(name);
        return position != null && item instanceof IndexedRecord record
                ? "index " + record.indexAt(position) + " "
                : "";
    }

    private static @Nullable Long position(String name) {
        return name.startsWith("log[") && name.endsWith("]")
                ? Longs.tryParse(name.substring("log[".length(), name.length() - 1))
                : null;
    }

    static String recordName(long position) {
        return "log[" + position + "]";
    }

    private static Map<String, Object> items(
            Storage storage, Storage log, long fromPosition, LongPredicate isIncluded) {
        Map<String, Object> items = new LinkedHashMap<>();
        for (String cell : storage.cells()) {
            Object value = storage.get(cell, Object.class);
            if (value != null) {
                items.put("cell " + cell, value);
            }
        }
        for (long position = Math.max(fromPosition, log.firstPosition()); position < log.endPosition(); position++) {
            if (isIncluded.test(position)) {
                items.put(recordName(position), log.read(position));
            }
        }
        return items;
    }
}
