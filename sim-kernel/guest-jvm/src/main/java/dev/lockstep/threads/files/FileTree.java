package dev.lockstep.threads.files;

import dev.lockstep.threads.files.FileChange.CreateDirectory;
import dev.lockstep.threads.files.FileChange.CreateFile;
import dev.lockstep.threads.files.FileChange.CreateSymbolicLink;
import dev.lockstep.threads.files.FileChange.DeleteFile;
import dev.lockstep.threads.files.FileChange.FileCheckpoint;
import dev.lockstep.threads.files.FileChange.InodeChange;
import dev.lockstep.threads.files.FileChange.LinkFile;
import dev.lockstep.threads.files.FileChange.RenameFile;
import dev.lockstep.threads.files.FileChange.ResizeFile;
import dev.lockstep.threads.files.FileChange.SetFileAttributes;
import dev.lockstep.threads.files.FileChange.WriteFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The file system state that the journal describes. The same code applies a change during normal operation and during
 * recovery. A change that is inconsistent with the state, for example after a fault altered earlier records, is
 * ignored.
 */
final class FileTree {
    /** The approximate memory overhead of an inode or journal record, excluding its data. */
    static final int OVERHEAD_BYTES = 128;

    private final Inode root = new Inode(0, true, Inode.DIRECTORY_MODE, 0);
    /** The inodes that have at least one link, keyed by id. */
    private final Map<Long, Inode> inodes = new TreeMap<>();

    private long lastId;
    private long allocatedBytes;

    /** Creates the tree of a new disk, which contains only the root and {@code /tmp}. */
    FileTree() {
        root.links = 1;
        clear();
        apply(new CreateDirectory(NodeFiles.TEMP_DIRECTORY, unusedId(), 0777, 0));
    }

    Inode root() {
        return root;
    }

    /** Returns the content of an inode that has a name. */
    Content contentOf(long inode) {
        return Objects.requireNonNull(inodes.get(inode)).content;
    }

    long unusedId() {
        return lastId + 1;
    }

    /** Returns the approximate memory used by the files. */
    long liveBytes() {
        return allocatedBytes + (long) inodes.size() * OVERHEAD_BYTES;
    }

    void apply(FileChange change) {
        switch (change) {
            case InodeChange update -> update(update);
            case CreateFile file -> create(file.path(), new Inode(file.inode(), false, file.mode(), file.millis()));
            case CreateDirectory directory ->
                create(directory.path(), new Inode(directory.inode(), true, directory.mode(), directory.millis()));
            case CreateSymbolicLink link ->
                create(
                        link.path(),
                        new Inode(link.inode(), false, 0777, link.millis(), new Content(null), link.target()));
            case LinkFile link -> link(link.path(), inodes.get(link.inode()), link.millis());
            case RenameFile rename -> {
                if (link(rename.to(), find(rename.from()), rename.millis())) {
                    unlink(rename.from(), rename.millis());
                }
            }
            case DeleteFile delete -> unlink(delete.path(), delete.millis());
            case FileCheckpoint fileCheckpoint -> {
                clear();
                fileCheckpoint.changes().forEach(this::apply);
            }
        }
    }

    FileCheckpoint checkpoint() {
        List<FileChange> changes = new ArrayList<>();
        describeDirectory("", root, new TreeSet<>(), changes);
        return new FileCheckpoint(changes);
    }

    private static void describeDirectory(String path, Inode directory, Set<Long> seen, List<FileChange> changes) {
        directory.entries.forEach((name, inode) -> {
            String child = path + "/" + name;
            if (!seen.add(inode.id)) {
                changes.add(new LinkFile(child, inode.id, 0));
            } else if (inode.target != null) {
                changes.add(new CreateSymbolicLink(child, inode.id, inode.target, inode.modifiedMillis));
            } else if (inode.isDirectory) {
                changes.add(new CreateDirectory(child, inode.id, inode.mode, 0));
                describeDirectory(child, inode, seen, changes);
            } else {
                changes.add(new CreateFile(child, inode.id, inode.mode, 0));
                inode.content
                        .blocks()
                        .forEach((offset, block) -> changes.add(new WriteFile(child, inode.id, offset, block, 0)));
                changes.add(new ResizeFile(child, inode.id, inode.content.size(), inode.modifiedMillis));
            }
        });
        changes.add(new SetFileAttributes(path, directory.id, directory.mode, directory.modifiedMillis));
    }

    private void clear() {
        root.entries.clear();
        inodes.clear();
        inodes.put(root.id, root);
        allocatedBytes = 0;
    }

    private void update(InodeChange change) {
        Inode inode = inodes.get(change.inode());
        if (inode != null) {
            allocatedBytes -= inode.content.allocatedBytes();
            change.applyTo(inode);
            allocatedBytes += inode.content.allocatedBytes();
        }
    }

    private void create(String path, Inode inode) {
        lastId = Math.max(lastId, inode.id);
        if (link(path, inode, inode.modifiedMillis)) {
            inodes.put(inode.id, inode);
        }
    }

    private boolean link(String path, @Nullable Inode inode, long millis) {
        Inode parent = parentOf(path);
        if (parent == null || inode == null) {
            return false;
        }
        inode.links++;
        release(parent.entries.put(nameOf(path), inode));
        parent.modifiedMillis = millis;
        return true;
    }

    private void unlink(String path, long millis) {
        Inode parent = parentOf(path);
        if (parent != null) {
            release(parent.entries.remove(nameOf(path)));
            parent.modifiedMillis = millis;
        }
    }

    private void release(@Nullable Inode inode) {
        if (inode != null && --inode.links == 0) {
            inodes.remove(inode.id);
            allocatedBytes -= inode.content.allocatedBytes();
        }
    }

    @Nullable
    Inode find(String path) {
        if (path.isEmpty()) {
            return root;
        }
        Inode parent = parentOf(path);
        return parent == null ? null : parent.entries.get(nameOf(path));
    }

    @Nullable
    Inode parentOf(String path) {
        int slash = path.lastIndexOf('/');
        Inode parent = slash < 0 ? null : find(path.substring(0, slash));
        return parent != null && parent.isDirectory ? parent : null;
    }

    private static String nameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
