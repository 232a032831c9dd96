package dev.lockstep.raft;

import static dev.lockstep.node.NodeAssertions.checkAtMost;
import static dev.lockstep.node.NodeAssertions.checkBelow;
import static dev.lockstep.node.NodeAssertions.checkEqual;

import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Storage;
import org.jspecify.annotations.Nullable;

/**
 * The log of Figure 2, from the last compaction onward. Entries are kept in memory for reading and in storage for
 * recovery; both refer to the same objects. The log also tracks which prefix is durable. Indexes start at 1, and entry
 * i is at storage position i - 1.
 *
 * <p>The entries are in a ring buffer, so compaction takes time proportional to the number of entries discarded.
 */
final class RaftLog {

    private final Persistence persistence;
    private final Configurations configurations;
    private LogEntry[] ring = new LogEntry[4];
    private long baseIndex;
    private long baseTerm;
    private long lastIndex;
    private long lastTerm;
    private long durableIndex;
    private boolean syncing;
    private boolean syncingTerm;
    private long syncingIndex;

    private RaftLog(Persistence persistence, Configuration configuration, long baseIndex, long baseTerm) {
        this.persistence = persistence;
        this.configurations = new Configurations(baseIndex, configuration);
        this.baseIndex = baseIndex;
        this.baseTerm = baseTerm;
        this.lastIndex = baseIndex;
        this.lastTerm = baseTerm;
    }

    /**
     * Recovers the stored entries after the snapshot, or all entries if there is no snapshot.
     *
     * <p>A crash during InstallSnapshot can leave both the new snapshot and a conflicting log. Recovery then discards
     * the log, as the installation would have (§7). The recovered entries may not be durable, so the caller must force
     * them to disk before the server sends any message.
     */
    static RaftLog recover(
            Storage storage, Persistence persistence, Configuration initial, @Nullable Snapshot snapshot) {
        long base = snapshot == null ? 0 : snapshot.lastIndex();
        long baseTerm = snapshot == null ? 0 : snapshot.lastTerm();
        RaftLog log = new RaftLog(persistence, snapshot == null ? initial : snapshot.configuration(), base, baseTerm);
        if (base < storage.firstPosition()) {
            throw new IllegalStateException("the stored log begins after entry " + storage.firstPosition() + ", but "
                    + (snapshot == null ? "there is no snapshot" : "the snapshot ends at entry " + base));
        }
        if (!continuesSnapshot(storage, base, baseTerm)) {
            resetStorage(storage, base);
        }
        for (long position = base; position < storage.endPosition(); position++) {
            log.add((LogEntry) storage.read(position));
        }
        checkEqual(storage.endPosition(), log.lastIndex, "recovery reads the whole stored log");
        log.durableIndex = log.lastIndex;
        return log;
    }

    /** Returns whether recovery keeps the stored log after a snapshot that ends with this index and term. */
    static boolean continuesSnapshot(Storage storage, long base, long baseTerm) {
        if (base == storage.firstPosition()) {
            return true;
        }
        return base <= storage.endPosition() && ((LogEntry) storage.read(base - 1)).term() == baseTerm;
    }

    /** Discards all stored entries. The next entry has index {@code base + 1}. */
    private static void resetStorage(Storage storage, long base) {
        storage.truncate(storage.firstPosition());
        storage.discardBefore(base);
    }

    /** Returns the index of the last compacted entry, or 0 if there is none. The log starts after this index. */
    long baseIndex() {
        return baseIndex;
    }

    /** Returns the configurations in this log. */
    Configurations configurations() {
        return configurations;
    }

    /** Returns the index of the last entry, or 0 if there has never been one. */
    long lastIndex() {
        return lastIndex;
    }

    /** Returns the term of the last entry, or 0 if there has never been one. */
    long lastTerm() {
        return lastTerm;
    }

    /** Returns the term at an index at or after the base; 0 at index 0. */
    long termAt(long index) {
        if (index == lastIndex) {
            return lastTerm;
        }
        return index == baseIndex ? baseTerm : entryAt(index).term();
    }

    /** Returns the entry at an index after the base. */
    LogEntry entryAt(long index) {
        if (index <= baseIndex || index > lastIndex) {
            throw new IllegalStateException(
                    "index " + index + " is not in the log from " + (baseIndex + 1) + " to " + lastIndex);
        }
        return ring[slot(index)];
    }

    /**
     * Returns whether the log has an entry with this index and term (the consistency check of §5.3). Compacted entries
     * always match, because they are committed and so are in every leader's log.
     */
    boolean matches(long index, long term) {
        return index < baseIndex || (index <= lastIndex && termAt(index) == term);
    }

    /** Returns whether a log with the given last index and term is at least as up-to-date as this one (§5.4.1). */
    boolean isNotAheadOf(long otherLastIndex, long otherLastTerm) {
        return otherLastTerm > lastTerm() || (otherLastTerm == lastTerm() && otherLastIndex >= lastIndex);
    }

    /** Returns the entries from {@code first} to {@code last}, inclusive. Both must be after the base. */
    LogSlice slice(long first, long last) {
        checkBelow(baseIndex, first, "a slice contains no compacted entry");
        checkAtMost(last, lastIndex, "a slice ends within the log");
        return first > last ? LogSlice.EMPTY : LogSlice.copyOfRing(ring, slot(first), (int) (last - first + 1));
    }

    /**
     * Returns the highest index, at most {@code index}, whose term is at most {@code term}. Terms never decrease along
     * the log, so this is a binary search. Returns {@code baseIndex - 1} if that index has been compacted.
     */
    long lastIndexWithin(long index, long term) {
        if (index < baseIndex || baseTerm > term) {
            return baseIndex - 1;
        }
        long low = baseIndex;
        long high = Math.min(index, lastIndex);
        while (low < high) {
            long middle = (low + high + 1) >>> 1;
            if (termAt(middle) <= term) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    void append(Storage storage, LogEntry entry) {
        add(entry);
        storage.append(entry, entry.sizeBytes());
    }

    /** Deletes the entry at {@code index} and all that follow it. */
    void truncateFrom(Storage storage, long index) {
        checkBelow(baseIndex, index, "a snapshot is never truncated");
        checkAtMost(index, lastIndex, "a truncation removes an entry");
        lastTerm = termAt(index - 1);
        clear(index, lastIndex);
        lastIndex = index - 1;
        configurations.truncatedFrom(index);
        storage.truncate(lastIndex);
        durableIndex = Math.min(durableIndex, lastIndex);
        syncingIndex = Math.min(syncingIndex, lastIndex);
        checkEqual(storage.endPosition(), lastIndex, "a truncation reaches the storage");
        checkAtMost(configurations.latestIndex(), lastIndex, "a truncated configuration is no longer used");
    }

    /** Discards the entries up to {@code index}, which a durable snapshot must cover (§7). */
    void compactTo(Storage storage, long index) {
        checkBelow(baseIndex, index, "a compaction removes an entry");
        checkAtMost(index, lastIndex, "a compaction ends within the log");
        baseTerm = termAt(index);
        clear(baseIndex + 1, index);
        baseIndex = index;
        configurations.compactedTo(index);
        storage.discardBefore(index);
    }

    /**
     * Discards the entire log and restarts it after a snapshot from the leader (§7). Nothing is durable until the next
     * sync.
     */
    void replaceBy(Storage storage, Snapshot snapshot) {
        clear(baseIndex + 1, lastIndex);
        baseIndex = snapshot.lastIndex();
        baseTerm = snapshot.lastTerm();
        lastTerm = baseTerm;
        lastIndex = baseIndex;
        configurations.replacedBy(baseIndex, snapshot.configuration());
        durableIndex = 0;
        syncingIndex = 0;
        resetStorage(storage, baseIndex);
        checkEqual(storage.endPosition(), lastIndex, "no stored entry outlives an installed snapshot");
    }

    /** Returns the highest index known to be durable. */
    long durableIndex() {
        return durableIndex;
    }

    /** Returns the highest index that will count as durable once the sync in progress completes. For assertions. */
    long coveredIndex() {
        return Long.max(syncingIndex, durableIndex);
    }

    boolean isSyncing() {
        return syncing;
    }

    /**
     * Starts a sync, unless the log is durable or a sync is in progress. A {@code LogSynced} message signals
     * completion.
     */
    void sync(NodeContext context) {
        if (persistence == Persistence.SERIAL) {
            // SerialLoop starts the sync at the end of its iteration, so it covers the entries of the whole iteration.
            syncing |= durableIndex < lastIndex;
            syncingIndex = lastIndex;
            return;
        }
        if (syncing || durableIndex == lastIndex) {
            return;
        }
        syncing = true;
        syncingIndex = lastIndex;
        if (persistence == Persistence.BLOCKING) {
            // Block in a later callback, so that the messages of this one are not delayed: a leader writes in parallel
            // with its followers (dissertation 10.2.1), and a new leader's first heartbeat must go out immediately
            // (§5.2).
            context.send(context.id(), RaftMessage.LogSyncDue.INSTANCE);
        } else {
            context.storage().sync(RaftMessage.LogSynced.INSTANCE);
        }
    }

    /** Blocks until the sync that {@link #sync} scheduled is complete. */
    void awaitSync(NodeContext context) {
        context.storage().force();
        context.send(context.id(), RaftMessage.LogSynced.INSTANCE);
    }

    /** Records the completion of the sync in progress. */
    void synced() {
        checkAtMost(syncingIndex, lastIndex, "a sync does not cover truncated entries");
        syncing = false;
        syncingTerm = false;
        durableIndex = Math.max(durableIndex, syncingIndex);
    }

    /** Makes a new term or vote durable, together with the log, before any further message reaches another server. */
    void syncWithTerm(NodeContext context) {
        if (persistence == Persistence.SERIAL) {
            syncing = true;
            syncingTerm = true;
            syncingIndex = lastIndex;
        } else {
            force(context.storage());
            context.emit(new RaftEvent.LogStored(durableIndex));
        }
    }

    /** Returns whether the sync in progress includes a new term or vote. */
    boolean isSyncingTerm() {
        return syncingTerm;
    }

    /** Blocks until all writes are durable. */
    void force(Storage storage) {
        storage.force();
        durableIndex = lastIndex;
    }

    private void add(LogEntry entry) {
        if (lastIndex - baseIndex == ring.length) {
            grow();
        }
        lastIndex++;
        lastTerm = entry.term();
        ring[slot(lastIndex)] = entry;
        configurations.appended(lastIndex, entry);
    }

    private void grow() {
        LogEntry[] old = ring;
        ring = new LogEntry[2 * old.length];
        for (long index = baseIndex + 1; index <= lastIndex; index++) {
            ring[slot(index)] = old[(int) index & (old.length - 1)];
        }
    }

    @SuppressWarnings("NullAway") // slots outside the log are null and never read
    private void clear(long first, long last) {
        for (long index = first; index <= last; index++) {
            ring[slot(index)] = null;
        }
    }

    private int slot(long index) {
        return (int) index & (ring.length - 1);
    }
}
