package dev.lockstep.raft.invariants;

import dev.lockstep.raft.Configuration;
import dev.lockstep.raft.LogSlice;
import dev.lockstep.raft.LongList;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.random.Mix;
import java.util.BitSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A model of all servers' logs and configurations, reconstructed from their events. Each entry is reduced to a prefix
 * hash, which chains all entries up to it, so two logs with the same hash at an index are identical up to that index.
 * The invariants share one instance, which is updated before they check an event.
 *
 * <p>Compacted entries are discarded. Entries that no server has in its log lie before the {@link #horizon}. No server
 * can send or apply them, so the invariants do not need them.
 */
public final class ReplicaLogs {

    /**
     * The maximum lag of the horizon, in entries: a few minutes of a busy cluster. Without a limit, a permanently
     * failed server would pin the horizon. If a server returns later, its old entries are not compared with other logs.
     */
    private static final long MAX_HORIZON_LAG = 1 << 20;

    private static final long UNKNOWN_TERM = -1;

    private final LongList.PagePool pages = new LongList.PagePool();
    private final RecentEntries recent = new RecentEntries(this);
    private final LongList[] prefixHashes;
    private final ObservedConfigurations[] configurations;
    private final long[] lastIndexes;

    /** The term at the end of each log. It is unknown between a truncation and the append that follows. */
    private final long[] lastTerms;

    /** The servers that have reported their last term at a start. */
    private final BitSet reportsLastTerm = new BitSet();

    /**
     * The prefix hash at the end of each log, or 0 unless the last change was an append. Cached in one array for
     * locality.
     */
    private final long[] lastHashes;

    private final long[] storedIndexes;
    private final long[] commitIndexes;
    /** The base index of each log. */
    private final long[] bases;
    /** The lowest base index that each log can have after a crash. */
    private final long[] durableBases;
    /** The index of each server's installed snapshot if it may not yet be durable, otherwise 0. */
    private final long[] pendingBases;
    /** The prefix hash at each index at which a snapshot was taken. */
    private final TreeMap<Long, Long> snapshotHashes = new TreeMap<>();

    private long horizon;
    private boolean isHorizonFrozen;

    /** Whether a node has become Byzantine. The second instance of a twin acts without reporting events. */
    private boolean isCompromised;

    /** The servers that lost synced data and have not recovered since. */
    private final BitSet wiped = new BitSet();

    /** Creates empty logs for a cluster with the given initial configuration. */
    public ReplicaLogs(int servers, Configuration initial) {
        prefixHashes = new LongList[servers];
        configurations = new ObservedConfigurations[servers];
        for (int server = 0; server < servers; server++) {
            prefixHashes[server] = newList();
            configurations[server] = new ObservedConfigurations(initial);
        }
        lastIndexes = new long[servers];
        lastTerms = new long[servers];
        lastHashes = new long[servers];
        storedIndexes = new long[servers];
        commitIndexes = new long[servers];
        bases = new long[servers];
        durableBases = new long[servers];
        pendingBases = new long[servers];
        snapshotHashes.put(0L, 0L);
    }

    /**
     * Returns an empty list for prefix hashes or terms, by log index. Such lists need little memory, because they are
     * mostly equal to each other or constant.
     */
    LongList newList() {
        return new LongList(pages);
    }

    /** Returns the lowest index that invariants still need to know about. */
    public long horizon() {
        return horizon;
    }

    /** Returns the prefix hash at an index of a server's log; 0 at index 0 and at discarded indexes. */
    long prefixHash(int server, long index) {
        return index == lastIndexes[server] && lastHashes[server] != 0
                ? lastHashes[server]
                : prefixHashes[server].get(index);
    }

    RecentEntries recent() {
        return recent;
    }

    long lastIndex(int server) {
        return lastIndexes[server];
    }

    /** The last entry of a log. */
    record End(long term, long index) {
        /** Returns whether this log is more up to date than another (§5.4.1). */
        boolean isAheadOf(End other) {
            return term == other.term ? index > other.index : term > other.term;
        }

        @Override
        public String toString() {
            return "entry " + index + " of term " + term;
        }
    }

    /** Returns the end of a server's log, or null if it is unknown. */
    @Nullable
    End end(int server) {
        return reportsLastTerm.get(server) && lastTerms[server] != UNKNOWN_TERM
                ? new End(lastTerms[server], lastIndexes[server])
                : null;
    }

    void recoveredLastTerm(int server, long term) {
        reportsLastTerm.set(server);
        lastTerms[server] = term;
    }

    /** Returns whether the model is complete: a server has reported the end of its log, and no node is Byzantine. */
    boolean isComplete(int server) {
        return reportsLastTerm.get(server) && !isCompromised;
    }

    void compromised() {
        isCompromised = true;
    }

    long base(int server) {
        return bases[server];
    }

    long commitIndex(int server) {
        return commitIndexes[server];
    }

    /** Returns the configuration that a server must use: the latest in its log, committed or not (dissertation 4.1). */
    Configuration configuration(int server) {
        return configurations[server].latest();
    }

    /** Returns all configurations in a server's log. The caller must not modify them. */
    ObservedConfigurations configurations(int server) {
        return configurations[server];
    }

    /**
     * Returns whether a server's log has the given prefix hash at an index. A compacted prefix always matches, because
     * it was committed.
     */
    boolean holds(int server, long index, long prefixHash) {
        return lastIndexes[server] >= index && (index < bases[server] || prefixHash(server, index) == prefixHash);
    }

    /** Returns whether a server's log has the given prefix hash at an index, and is durable up to that index. */
    boolean stores(int server, long index, long prefixHash) {
        return storedIndexes[server] >= index && holds(server, index, prefixHash);
    }

    /** Like {@link #stores}, but accepts a server that has not yet reported what is durable, as after a restart. */
    boolean mayStore(int server, long index, long prefixHash) {
        return storedIndexes[server] == 0 ? holds(server, index, prefixHash) : stores(server, index, prefixHash);
    }

    /** Stops the horizon from advancing, because a server may later be restored to its current log. */
    void freezeHorizon() {
        isHorizonFrozen = true;
    }

    /** Resets the log of a server that lost synced data. It may receive entries again that it had compacted. */
    void wiped(int server) {
        wiped.set(server);
        prefixHashes[server] = newList();
        lastHashes[server] = 0;
        lastIndexes[server] = 0;
        durableBases[server] = 0;
    }

    /** Updates the model with a server's event. */
    public void update(int server, RaftEvent event) {
        if (event instanceof RaftEvent.EntriesAppended appended) {
            append(server, appended.firstIndex(), appended.entries());
        } else if (event instanceof RaftEvent.CommitAdvanced advanced) {
            commitIndexes[server] = advanced.commitIndex();
        } else if (event instanceof RaftEvent.LogTruncated truncated) {
            configurations[server].truncatedFrom(truncated.fromIndex());
            lastIndexes[server] = truncated.fromIndex() - 1;
            lastTerms[server] = UNKNOWN_TERM;
            lastHashes[server] = 0;
            storedIndexes[server] = Math.min(storedIndexes[server], lastIndexes[server]);
        } else if (event instanceof RaftEvent.LogStored stored) {
            stored(server, stored.index());
        } else if (event instanceof RaftEvent.SnapshotTaken taken) {
            snapshotHashes.putIfAbsent(taken.lastIndex(), prefixHash(server, taken.lastIndex()));
        } else if (event instanceof RaftEvent.LogCompacted compacted) {
            configurations[server].compactedTo(compacted.toIndex());
            bases[server] = compacted.toIndex();
            advanceDurableBase(server, compacted.toIndex());
        } else if (event instanceof RaftEvent.SnapshotInstalled installed) {
            configurations[server].replacedBy(installed.lastIndex(), installed.configuration());
            installed(server, installed.lastIndex());
            lastTerms[server] = installed.lastTerm();
        } else if (event instanceof RaftEvent.Recovered recovered) {
            if (wiped.get(server) && recovered.snapshotIndex() > 0) {
                installed(server, recovered.snapshotIndex());
            }
            wiped.clear(server);
            lastTerms[server] = UNKNOWN_TERM;
            pendingBases[server] = 0;
            bases[server] = recovered.snapshotIndex();
            commitIndexes[server] = recovered.snapshotIndex();
            configurations[server].replacedBy(recovered.snapshotIndex(), recovered.configuration());
            append(server, recovered.snapshotIndex() + 1, recovered.entries());
            storedIndexes[server] = 0;
        }
    }

    private void append(int server, long firstIndex, LogSlice entries) {
        LongList hashes = prefixHashes[server];
        long hash = prefixHash(server, firstIndex - 1);
        for (int i = 0; i < entries.size(); i++) {
            hash = Mix.mix(hash, entries.get(i).hash());
            hashes.set(firstIndex + i, hash);
            lastTerms[server] = entries.get(i).term();
            recent.add(server, firstIndex + i, hash, entries.get(i));
            configurations[server].appended(firstIndex + i, entries.get(i));
        }
        lastIndexes[server] = firstIndex + entries.size() - 1;
        lastHashes[server] = hash;
    }

    private void stored(int server, long index) {
        storedIndexes[server] = index;
        if (pendingBases[server] > 0 && pendingBases[server] <= index) {
            advanceDurableBase(server, pendingBases[server]);
            pendingBases[server] = 0;
        }
    }

    /** Resets a server's log to a snapshot, with the prefix hash of the server that took it. */
    private void installed(int server, long index) {
        prefixHashes[server].set(index, snapshotHashes.getOrDefault(index, 0L));
        bases[server] = index;
        lastIndexes[server] = index;
        lastHashes[server] = 0;
        storedIndexes[server] = 0;
        pendingBases[server] = index;
    }

    private void advanceDurableBase(int server, long base) {
        durableBases[server] = Math.max(durableBases[server], base);
        prefixHashes[server].discardBefore(durableBases[server]);
        if (isHorizonFrozen) {
            return;
        }
        long lowest = Long.MAX_VALUE;
        long highest = 0;
        for (long durableBase : durableBases) {
            lowest = Math.min(lowest, durableBase);
            highest = Math.max(highest, durableBase);
        }
        horizon = Math.max(horizon, Math.max(lowest, highest - MAX_HORIZON_LAG));
        snapshotHashes.headMap(horizon).clear();
    }
}
