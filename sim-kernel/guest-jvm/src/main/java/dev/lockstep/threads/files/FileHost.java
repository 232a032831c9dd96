package dev.lockstep.threads.files;

import dev.lockstep.node.FileListener;
import dev.lockstep.node.Storage;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The node services that a file system uses. Guest threads never access storage directly: their writes are applied when
 * the callback ends.
 */
public interface FileHost {
    /** Queues writes to the storage, in order with the messages and events of the callback. */
    void write(Consumer<Storage> writes);

    /**
     * Blocks the calling guest thread until the preceding changes of a file or directory are durable. The node's other threads keep running.
     */
    void sync(long inode);

    /** Returns whether the disk is failing. The result does not change during a callback. */
    boolean isFailing();

    /** Returns whether the disk is full. The result does not change during a callback. */
    boolean isFull();

    /**
     * Returns whether the calling guest thread is interrupted. An interrupt closes the channel that the thread is
     * using.
     */
    boolean isInterrupted();

    /** Returns the node's time of day, in milliseconds since the epoch. */
    long currentTimeMillis();

    /** Returns the class path, or null if the node has no {@link SystemFiles}. */
    default @Nullable ClassPathFiles classPath() {
        return null;
    }

    /** Returns the listener for the files, or null. */
    default @Nullable FileListener listener() {
        return null;
    }

    /** Returns the salt of the hash that orders directory listings, or 0 to sort them by name. */
    default long listingSalt() {
        return 0;
    }

    /** Returns zeroed memory for a mapping, which may be freed when the process ends. */
    default ByteBuffer allocateDirect(int capacity) {
        return ByteBuffer.allocateDirect(capacity);
    }
}
