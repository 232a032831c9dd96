package dev.lockstep.threads.files;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A file or directory, independent of its names. State that survives a crash is modified only by a {@link FileChange}.
 */
final class Inode {
    static final int FILE_MODE = 0644;
    static final int DIRECTORY_MODE = 0755;

    final long id;
    final boolean isDirectory;

    /** The target of a symbolic link; null for any other file. */
    final @Nullable String target;
    /** Empty for a directory. */
    final Content content;
    /** Empty for a file. */
    final NavigableMap<String, Inode> entries = new TreeMap<>();
    /** The file locks. They are released when the process exits, so they are not journaled. */
    final List<NodeFileLock> locks = new ArrayList<>();

    final List<SharedMapping> sharedMappings = new ArrayList<>();

    /** The POSIX permission bits. They are stored but not enforced: a guest runs as root. */
    int mode;

    long modifiedMillis;
    /** The link count; 0 for a deleted file that is still open. */
    int links;

    Inode(long id, boolean isDirectory, int mode, long modifiedMillis) {
        this(id, isDirectory, mode, modifiedMillis, new Content(null), null);
    }

    Inode(long id, boolean isDirectory, int mode, long modifiedMillis, Content content, @Nullable String target) {
        this.content = content;
        this.target = target;
        this.id = id;
        this.isDirectory = isDirectory;
        this.mode = mode;
        this.modifiedMillis = modifiedMillis;
    }

    /** Returns whether this is one of the {@link SystemFiles}, which are not on the simulated disk. */
    boolean isSystem() {
        return id < 0;
    }

    boolean isDevice() {
        return content.source instanceof SystemFiles.Device;
    }
}
