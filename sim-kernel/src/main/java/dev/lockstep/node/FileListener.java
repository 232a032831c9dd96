package dev.lockstep.node;

import java.util.List;
import java.util.SortedMap;
import java.util.function.Supplier;

/** Observes the file system calls of one node's guest, on the thread that makes them. Listening does not change the run. */
@Internal
public interface FileListener {

    /** What has happened to a file. */
    enum Call {
        READ,
        WRITE,
        /** Stores into a mapping are noticed late, so the current stack did not make them. */
        STORE,
        RESIZE
    }

    /** The current regular files of a process, by inode. */
    interface Files {
        /** Returns one path of each file. */
        SortedMap<Long, String> paths();

        long size(long inode);

        /** Returns the first offset from this one on that is not in a hole, or {@link Long#MAX_VALUE}. */
        long nextData(long inode, long offset);

        /** Returns the part of a range that is within the file. */
        byte[] read(long inode, long offset, int length);

        /** Captures the guest's frames of the current thread. */
        Supplier<List<StackTraceElement>> stack();
    }

    /** A process starts with these files. */
    void mounted(Files files);

    /** A file or directory has been created, linked, renamed or deleted. */
    void namesChanged();

    /** A call has affected the bytes between two offsets. */
    void called(Call call, long inode, long from, long to);

    /** A sync begins. Returns the action to run if it completes. */
    Runnable syncing(long inode);
}
