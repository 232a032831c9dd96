package dev.lockstep.threads.files;

import dev.lockstep.threads.files.FileChange.CreateDirectory;
import dev.lockstep.threads.files.FileChange.CreateFile;
import dev.lockstep.threads.files.FileChange.CreateSymbolicLink;
import dev.lockstep.threads.files.FileChange.DeleteFile;
import dev.lockstep.threads.files.FileChange.FileCheckpoint;
import dev.lockstep.threads.files.FileChange.InodeChange;
import dev.lockstep.threads.files.FileChange.LinkFile;
import dev.lockstep.threads.files.FileChange.RenameFile;
import dev.lockstep.threads.files.FileChange.WriteFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Follows the written names, without the files' contents, to find the inodes that each change depends on. */
final class CachedNames {
    private final FileTree tree = new FileTree();

    /** The inodes that have a name, now or on the disk. */
    private final Map<Long, CachedInode> inodes = new TreeMap<>();

    CachedNames(List<FileChange> durable) {
        durable.forEach(change -> tree.apply(withoutData(change)));
        index(tree.root());
    }

    @Nullable
    CachedInode inode(long id) {
        return inodes.get(id);
    }

    void forget(CachedInode inode) {
        inodes.remove(inode.id, inode);
    }

    /** Applies a change other than a checkpoint. Returns null if it can have no effect on the disk. */
    @Nullable
    CachedChange apply(FileChange change, long position, long nowNanos) {
        if (change instanceof InodeChange update) {
            CachedInode inode = inodes.get(update.inode());
            if (inode == null) {
                return null;
            }
            CachedInode parent = inode.parent;
            return change instanceof WriteFile || parent == null
                    ? new CachedChange(change, position, nowNanos, List.of(inode), -1, null)
                    : new CachedChange(change, position, nowNanos, List.of(inode, parent), inode.barrier(), null);
        }
        return applyToEntry(change, position, nowNanos);
    }

    private @Nullable CachedChange applyToEntry(FileChange change, long position, long nowNanos) {
        String path = targetOf(change);
        Inode directory = tree.parentOf(path);
        Inode source = change instanceof RenameFile rename ? tree.parentOf(rename.from()) : directory;
        if (directory == null || source == null) {
            return null;
        }
        Inode removed = tree.find(path);
        tree.apply(change);
        Inode added = tree.find(path);
        List<CachedInode> changed = new ArrayList<>(List.of(cached(directory), cached(source)));
        if (added != null) {
            boolean isNew = change instanceof CreateFile
                    || change instanceof CreateDirectory
                    || change instanceof CreateSymbolicLink;
            CachedInode predecessor = isNew ? inodes.remove(added.id) : null;
            if (predecessor != null) {
                // a restarted process reuses the id of a file whose deletion is not durable yet
                changed.add(predecessor);
            }
            CachedInode inode = cached(added);
            inode.moveTo(cached(directory));
            if (added.isDirectory && change instanceof RenameFile) {
                // changes are recorded by path, so none may cross the rename of a directory above it
                inode.renamedAt = position;
            }
            changed.add(inode);
        }
        if (removed != null) {
            changed.add(cached(removed));
        }
        long barrier = changed.stream().mapToLong(CachedInode::barrier).max().orElseThrow();
        CachedInode freed = removed != null && removed.links == 0 ? cached(removed) : null;
        return new CachedChange(change, position, nowNanos, changed, barrier, freed);
    }

    private CachedInode cached(Inode inode) {
        return inodes.computeIfAbsent(inode.id, CachedInode::new);
    }

    private void index(Inode directory) {
        CachedInode parent = cached(directory);
        for (Inode inode : directory.entries.values()) {
            if (!inodes.containsKey(inode.id)) {
                cached(inode).moveTo(parent);
                index(inode);
            }
        }
    }

    private static String targetOf(FileChange change) {
        return switch (change) {
            case CreateFile file -> file.path();
            case CreateDirectory directory -> directory.path();
            case CreateSymbolicLink link -> link.path();
            case LinkFile link -> link.path();
            case RenameFile rename -> rename.to();
            case DeleteFile delete -> delete.path();
            case InodeChange _, FileCheckpoint _ ->
                throw new IllegalStateException(change + " does not change one name");
        };
    }

    private static FileChange withoutData(FileChange change) {
        if (change instanceof FileCheckpoint checkpoint) {
            return new FileCheckpoint(checkpoint.changes().stream()
                    .filter(part -> !(part instanceof WriteFile))
                    .toList());
        }
        return change instanceof WriteFile write ? write.sizeOnly() : change;
    }
}
