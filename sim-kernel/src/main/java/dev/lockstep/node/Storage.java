package dev.lockstep.node;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The durable storage of one node: named cells and an append-only log. Writes to both form a single sequential stream.
 *
 * <p>Reads see every write immediately. A write is durable only once a sync that started after it has completed. A
 * crash may lose writes that are not yet durable, and always loses a suffix of the stream. A torn record fails its
 * checksum and is dropped together with all later writes.
 *
 * <p>Values are stored by reference and must be immutable.
 */
public interface Storage {

    /**
     * Writes a named cell, replacing any previous value. {@code sizeBytes} is the modeled size of the value on disk.
     */
    void put(String cell, Object value, long sizeBytes);

    /**
     * Returns the value of a named cell, or null if there is no such cell.
     *
     * @throws ClassCastException if the value has a different type
     */
    <T> @Nullable T get(String cell, Class<T> type);

    /**
     * Removes a named cell. Does nothing if there is no such cell.
     *
     * @throws UnsupportedOperationException if this storage does not support removal; all built-in implementations do
     */
    default void remove(String cell) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support removing cells");
    }

    /**
     * Returns the names of all cells, sorted.
     *
     * @throws UnsupportedOperationException if this storage does not support listing; all built-in implementations do
     */
    default List<String> cells() {
        throw new UnsupportedOperationException(getClass().getName() + " does not support listing cells");
    }

    /**
     * Appends a record to the log at {@link #endPosition()}. {@code sizeBytes} is the modeled size of the record on
     * disk.
     */
    void append(Object logRecord, int sizeBytes);

    /**
     * Removes the suffix of the log that starts at the given position.
     *
     * @throws IndexOutOfBoundsException unless {@code firstPosition() <= position <= endPosition()}
     */
    void truncate(long position);

    /**
     * Removes the records before the given position, as in log compaction. If the position is beyond the end, the log
     * becomes empty and the next record is appended at that position.
     */
    void discardBefore(long position);

    /** Returns the position of the first retained record, or {@link #endPosition()} if the log is empty. */
    long firstPosition();

    /** Returns the position at which the next record will be appended. A new log starts at 0. */
    long endPosition();

    /**
     * Returns the record at the given position.
     *
     * @throws IndexOutOfBoundsException unless {@code firstPosition() <= position < endPosition()}
     */
    Object read(long position);

    /**
     * Starts an asynchronous fsync of all writes so far. Once they are durable, the node receives {@code completion} as
     * a message from itself. The syncs of a node run sequentially.
     */
    void sync(Message completion);

    /**
     * Performs a blocking fsync of all writes so far. Until it completes, the node handles no other event, and no
     * message of the current callback leaves, even if it was sent before this call.
     */
    void force();

    /**
     * Returns whether the disk is currently failing with I/O errors. A node that can continue without its disk checks
     * this before it writes. Under a fault plan, writing to or syncing a failing disk terminates the node's process.
     */
    default boolean isFailing() {
        return false;
    }

    /**
     * Returns whether the disk is currently full. Writes fail as described for {@link #isFailing}, but removals and
     * syncs still succeed.
     */
    default boolean isFull() {
        return false;
    }

    /**
     * Declares that the node checks {@link #isFailing} and {@link #isFull} before each write, so that no write
     * terminates its process.
     */
    @Internal
    default void expectErrors() {}

    /**
     * Returns the cache that decides which log records survive a power failure, advanced to the start of the current
     * callback. The result is valid during this callback.
     *
     * @param factory creates the cache if the storage has none; it may treat the whole log as durable
     * @return null if this storage can only lose a suffix of its writes
     */
    @Internal
    default @Nullable WriteCache writeCache(Function<Storage, WriteCache> factory) {
        return null;
    }
}
