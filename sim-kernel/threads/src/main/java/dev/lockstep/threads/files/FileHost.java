package dev.lockstep.threads.files;

import dev.lockstep.node.Storage;
import java.util.function.Consumer;

/** What a file system needs from its node. Guest threads never touch the storage: their writes are applied when the callback ends. */
public interface FileHost {
    /** Queues writes to the storage, in order with the messages and events of the callback. */
    void write(Consumer<Storage> writes);

    /** Blocks the calling guest thread until all writes so far are durable. The node's other threads continue meanwhile. */
    void sync();

    /** Whether the disk has errors. The result does not change during a callback. */
    boolean isFailing();

    /** Whether the disk is full. The result does not change during a callback. */
    boolean isFull();

    /** Whether the calling guest thread is interrupted, which closes the channel that it uses. */
    boolean isInterrupted();

    /** The node's time of day, in milliseconds since 1970. */
    long currentTimeMillis();
}
