package dev.lockstep.threads.files;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A change in the {@link PageCache}, with the constraints on when it may become durable. */
final class CachedChange {
    /** The position in the written log. */
    final long position;

    final long writtenNanos;

    /** The inodes that it changes. A metadata change is durable only after their earlier metadata changes. */
    final List<CachedInode> inodes;

    /** A metadata change is also durable only after all those up to this position; -1 for none. */
    final long barrier;

    /** The inode whose last name it removes. */
    final @Nullable CachedInode freed;

    /** Null once it is durable, so that a queue that still holds it does not retain its data. */
    @Nullable
    FileChange change;

    CachedChange(
            FileChange change,
            long position,
            long writtenNanos,
            List<CachedInode> inodes,
            long barrier,
            @Nullable CachedInode freed) {
        this.change = change;
        this.position = position;
        this.writtenNanos = writtenNanos;
        this.inodes = inodes;
        this.barrier = barrier;
        this.freed = freed;
    }

    boolean isDirty() {
        return change != null;
    }
}
