package dev.lockstep.threads.files;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The changes of a file or directory that may not be durable, oldest first. */
final class CachedInode {
    final long id;
    final Queue<CachedChange> writes = new ArrayDeque<>(0);

    /** The changes of its names, size and attributes and, for a directory, those of the inodes directly in it. */
    final Queue<CachedChange> metadata = new ArrayDeque<>(0);

    /** The directory of its newest name. */
    @Nullable
    CachedInode parent;

    /** For a directory, the position of its last rename; otherwise -1. */
    long renamedAt = -1;

    CachedInode(long id) {
        this.id = id;
    }

    /** Returns the position of the last rename of a directory that changed this inode's path, or -1. */
    long barrier() {
        long barrier = -1;
        for (CachedInode inode = this; inode != null; inode = inode.parent) {
            barrier = Math.max(barrier, inode.renamedAt);
        }
        return barrier;
    }

    /** Sets the parent, unless that would form a cycle, which only a record altered by a fault can request. */
    void moveTo(CachedInode directory) {
        for (CachedInode inode = directory; inode != null; inode = inode.parent) {
            if (inode == this) {
                return;
            }
        }
        parent = directory;
    }
}
