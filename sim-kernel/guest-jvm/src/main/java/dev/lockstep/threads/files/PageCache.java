package dev.lockstep.threads.files;

import dev.lockstep.node.Storage;
import dev.lockstep.node.WriteCache;
import dev.lockstep.threads.files.FileChange.FileCheckpoint;
import dev.lockstep.threads.files.FileChange.InodeChange;
import dev.lockstep.threads.files.FileChange.ResizeFile;
import dev.lockstep.threads.files.FileChange.WriteFile;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which changes of a machine's files are durable. A change moves to the {@link DurableLog} when a sync covers
 * it, when a durable change depends on it, or when it is old enough for background writeback. docs/reference/disk-faults.md
 * states the rules.
 *
 * <p>Invariant: the durable metadata changes of each inode, and its durable writes, are a prefix of those written. Each
 * change enters and leaves a constant number of queues, and time advances lazily, so there are no timers.
 */
public final class PageCache implements WriteCache {
    /** Linux's default {@code vm.dirty_expire_centisecs}, and the commit interval of XFS and btrfs. */
    static final long WRITEBACK_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long ALL_FILES = -1;

    private final DurableLog durable;
    private final CachedNames names;
    private final Queue<CachedChange> changes = new ArrayDeque<>();
    private final Queue<CachedChange> metadata = new ArrayDeque<>();
    private final Queue<Sync> syncs = new ArrayDeque<>();
    private final UnsyncedEntries unsyncedEntries = new UnsyncedEntries();
    private boolean hasDurableNewFiles;
    private long nowNanos;
    private long lastPosition;
    private long checkpointPosition = -1;
    private long nextSyncInode = ALL_FILES;
    private @Nullable String loss;

    /** A sync in progress, of the changes up to a position. A null inode stands for all files. */
    private record Sync(long doneNanos, @Nullable CachedInode inode, long position, long barrier) {}

    /** The obligation to persist the changes of a queue up to a position. */
    private record Flush(Queue<CachedChange> queue, long position) {}

    private PageCache(DurableLog durable) {
        this.durable = durable;
        names = new CachedNames(durable.changes());
        lastPosition = durable.endPosition() - 1;
    }

    /** Returns the up-to-date cache of a storage, or null if the storage supports only durability in order. */
    public static @Nullable PageCache of(Storage storage) {
        return (PageCache) storage.writeCache(PageCache::mount);
    }

    /** Creates the cache of a storage whose log is durable. */
    static PageCache mount(Storage storage) {
        DurableLog durable = new DurableLog(storage.firstPosition());
        for (long position = storage.firstPosition(); position < storage.endPosition(); position++) {
            if (storage.read(position) instanceof FileChange change) {
                durable.add(change);
            }
        }
        return new PageCache(durable);
    }

    /** Sets whether the sync of a new file guarantees its name. By default, only a sync of its directory does. */
    public void setDurableNewFiles(boolean isGuaranteed) {
        hasDurableNewFiles = isGuaranteed;
    }

    /** Guarantees the names of the files up to a position, because the process has been notified that they are durable. */
    public void reportedDurable(long position) {
        unsyncedEntries.guarantee(position);
    }

    /** Restricts the storage's next sync to one file or directory. */
    public void restrictNextSync(long inode) {
        nextSyncInode = inode;
    }

    /** Returns the position of the last change, for {@link #nanosUntilDurable}. */
    public long lastPosition() {
        return lastPosition;
    }

    /**
     * Returns 0 if all changes up to a position are durable, and otherwise the time until the oldest of the others is
     * written back.
     */
    public long nanosUntilDurable(long position) {
        CachedChange oldest = oldestDirty();
        return oldest == null || oldest.position > position ? 0 : oldest.writtenNanos + WRITEBACK_NANOS - nowNanos;
    }

    /** Returns a description of what power failures have lost since the last call, or null if they lost nothing. */
    public @Nullable String takeLoss() {
        String taken = loss;
        loss = null;
        return taken;
    }

    @Override
    public void advanceTo(long nanos) {
        while (!syncs.isEmpty() && syncs.element().doneNanos <= nanos) {
            Sync sync = syncs.remove();
            writeBack(sync.doneNanos);
            complete(sync);
        }
        writeBack(nanos);
        nowNanos = Math.max(nowNanos, nanos);
    }

    @Override
    public void appended(long position, Object logRecord) {
        lastPosition = position;
        if (logRecord instanceof FileCheckpoint) {
            // it only summarizes the written log, and makes nothing durable
            checkpointPosition = position;
            durable.compact();
        } else if (logRecord instanceof FileChange change) {
            CachedChange cached = names.apply(change, position, nowNanos);
            if (cached == null) {
                return;
            }
            changes.add(cached);
            if (change instanceof WriteFile) {
                cached.inodes.get(0).writes.add(cached);
            } else {
                metadata.add(cached);
                cached.inodes.forEach(inode -> inode.metadata.add(cached));
            }
        }
    }

    @Override
    public void syncStarted(long doneNanos) {
        CachedInode inode = names.inode(nextSyncInode);
        if (inode != null || nextSyncInode == ALL_FILES) {
            syncs.add(new Sync(doneNanos, inode, lastPosition, inode == null ? -1 : inode.barrier()));
        }
        nextSyncInode = ALL_FILES;
    }

    @Override
    public void moveSyncs(LongUnaryOperator newTime) {
        for (int left = syncs.size(); left > 0; left--) {
            Sync sync = syncs.remove();
            syncs.add(new Sync(newTime.applyAsLong(sync.doneNanos), sync.inode, sync.position, sync.barrier));
        }
    }

    @Override
    public PageCache afterPowerFailure(boolean isTorn, long key) {
        PowerFailure failure = new PowerFailure(isTorn, key, unsyncedEntries.atRisk(nowNanos));
        persist(true, new Flush(metadata, failure.lastSurvivingMetadata(dirty())));
        failure.tear(dirty()).forEach(durable::add);
        PageCache restarted = new PageCache(durable);
        restarted.loss = loss == null ? failure.loss() : loss;
        return restarted;
    }

    @Override
    public long firstDurablePosition() {
        return durable.firstPosition();
    }

    @Override
    public void forEachDurable(ObjIntConsumer<Object> visitor) {
        durable.changes().forEach(change -> visitor.accept(change, change.sizeBytes()));
    }

    @Override
    public LongPredicate durablePositions() {
        Set<Long> dirty = new TreeSet<>();
        // a checkpoint stands for the records that it replaced
        dirty().forEach(cached -> dirty.add(Math.max(cached.position, checkpointPosition)));
        return position -> !dirty.contains(position);
    }

    private List<CachedChange> dirty() {
        return changes.stream().filter(CachedChange::isDirty).toList();
    }

    private void writeBack(long nanos) {
        CachedChange oldest = oldestDirty();
        while (oldest != null && oldest.writtenNanos + WRITEBACK_NANOS <= nanos) {
            persist(true, new Flush(changes, oldest.position));
            oldest = oldestDirty();
        }
    }

    private void complete(Sync sync) {
        CachedInode inode = sync.inode;
        if (inode == null) {
            persist(true, new Flush(changes, sync.position));
            unsyncedEntries.guarantee(sync.position);
        } else {
            persist(
                    hasDurableNewFiles,
                    new Flush(inode.writes, sync.position),
                    new Flush(inode.metadata, sync.position),
                    new Flush(metadata, sync.barrier));
            unsyncedEntries.synced(inode, sync.position);
        }
    }

    /** Makes changes durable, with all that they depend on, in the order in which they were written. */
    private void persist(boolean guaranteesNames, Flush... flushes) {
        Queue<Flush> work = new ArrayDeque<>(List.of(flushes));
        Map<Long, CachedChange> reached = new TreeMap<>();
        while (!work.isEmpty()) {
            Flush flush = work.remove();
            while (!flush.queue.isEmpty() && flush.queue.element().position <= flush.position) {
                CachedChange cached = flush.queue.remove();
                if (cached.isDirty() && reached.put(cached.position, cached) == null) {
                    work.addAll(dependenciesOf(cached));
                }
            }
        }
        for (CachedChange cached : reached.values()) {
            if (cached.change != null) {
                unsyncedEntries.persisted(cached, guaranteesNames);
                durable.add(cached.change);
                cached.change = null;
            }
            if (cached.freed != null) {
                discard(cached.freed);
            }
        }
    }

    /** Drops the remaining changes of an inode that has no name on the disk. */
    private void discard(CachedInode inode) {
        names.forget(inode);
        inode.writes.forEach(cached -> cached.change = null);
        inode.metadata.stream()
                .filter(cached -> cached.change instanceof InodeChange)
                .forEach(cached -> cached.change = null);
    }

    /** The flushes include the change itself, which removes it from its other queues. */
    private List<Flush> dependenciesOf(CachedChange cached) {
        Flush writes = new Flush(cached.inodes.get(0).writes, cached.position);
        if (cached.change instanceof WriteFile) {
            return List.of(writes);
        }
        List<Flush> flushes = new ArrayList<>();
        flushes.add(new Flush(metadata, cached.barrier));
        cached.inodes.forEach(inode -> flushes.add(new Flush(inode.metadata, cached.position)));
        if (cached.change instanceof ResizeFile) {
            flushes.add(writes);
        }
        return flushes;
    }

    private @Nullable CachedChange oldestDirty() {
        dropDurable(metadata);
        dropDurable(changes);
        return changes.peek();
    }

    private static void dropDurable(Queue<CachedChange> queue) {
        while (!queue.isEmpty() && !queue.element().isDirty()) {
            queue.remove();
        }
    }
}
