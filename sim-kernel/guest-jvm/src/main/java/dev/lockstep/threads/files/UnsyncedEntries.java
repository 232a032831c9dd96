package dev.lockstep.threads.files;

import dev.lockstep.threads.files.FileChange.CreateFile;
import dev.lockstep.threads.files.FileChange.InodeChange;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;

/**
 * The names of new files that are durable only because a file was synced, and not their directory. {@code fsync(2)} does
 * not guarantee them, so a power failure may remove them again.
 *
 * <p>Invariant: in each directory they are the last durable changes of names, so removing them leaves an earlier state
 * of that directory.
 */
final class UnsyncedEntries {
    /** Keyed by the id of the directory, oldest first. */
    private final Map<Long, Queue<Entry>> directories = new TreeMap<>();

    /** The entries up to this position are guaranteed in every directory. */
    private long guaranteedPosition = -1;

    private record Entry(CreateFile file, long position, long writtenNanos) {}

    /** Follows a change that is becoming durable, either in a guaranteed way or through the sync of a file. */
    void persisted(CachedChange cached, boolean isGuaranteed) {
        if (cached.change instanceof CreateFile file && !isGuaranteed) {
            Queue<Entry> entries = directories.computeIfAbsent(cached.inodes.get(0).id, id -> new ArrayDeque<>());
            while (!entries.isEmpty() && !isAtRisk(entries.element(), cached.writtenNanos)) {
                entries.remove();
            }
            entries.add(new Entry(file, cached.position, cached.writtenNanos));
        } else if (cached.barrier >= cached.position) {
            // the rename of a directory changes the paths below it
            directories.clear();
        } else if (!(cached.change instanceof InodeChange)) {
            cached.inodes.forEach(inode -> directories.remove(inode.id));
        }
    }

    void synced(CachedInode directory, long position) {
        Queue<Entry> entries = directories.get(directory.id);
        while (entries != null && !entries.isEmpty() && entries.element().position <= position) {
            entries.remove();
        }
    }

    void guarantee(long position) {
        guaranteedPosition = Math.max(guaranteedPosition, position);
    }

    /** Returns the creations that a power failure at this time may undo. */
    List<CreateFile> atRisk(long nowNanos) {
        return directories.values().stream()
                .flatMap(Queue::stream)
                .filter(entry -> isAtRisk(entry, nowNanos))
                .map(Entry::file)
                .toList();
    }

    private boolean isAtRisk(Entry entry, long nowNanos) {
        return entry.position > guaranteedPosition && entry.writtenNanos + PageCache.WRITEBACK_NANOS > nowNanos;
    }
}
