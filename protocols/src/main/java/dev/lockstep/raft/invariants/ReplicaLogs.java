package dev.lockstep.raft.invariants;

import dev.lockstep.raft.Configuration;
import dev.lockstep.raft.LogSlice;
import dev.lockstep.raft.LongList;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.random.Mix;
import java.util.BitSet;
import java.util.TreeMap;

/**
 * The logs of all servers as their events tell them, each entry reduced to a hash that is chained through all entries
 * before it: two logs with the same hash at an index are the same up to there. And the configurations that stand in them.
 * Invariants share one, which follows an event before they check it.
 *
 * <p>What servers have compacted is forgotten. What no server has in its log any more lies before the {@link #horizon}:
 * no server can send it, nor apply it, so invariants need not know it either.
 */
public final class ReplicaLogs {

    /**
     * A server that is gone for good would hold the horizon for ever. It does so for this many entries, some minutes of a
     * busy cluster; if it comes back later, what it had then is not compared with the others.
     */
    private static final long MOST_BEHIND = 1 << 20;

    private final LongList[] chains;
    private final SeenConfigurations[] configurations;
    private final long[] lastIndexes;

    /** The hash at the end of each log, if it was appended there, else 0: side by side, where the chains lie far apart. */
    private final long[] lastChains;

    private final long[] storedIndexes;
    private final long[] commitIndexes;
    /** Where each log begins. */
    private final long[] bases;
    /** Where each log begins at least after any crash. */
    private final long[] settledBases;
    /** Snapshots that were installed and may not be on disk yet; 0 if there is none. */
    private final long[] unsettledBases;
    /** The hash at each index that a snapshot was taken at. */
    private final TreeMap<Long, Long> snapshotChains = new TreeMap<>();

    private long horizon;
    private boolean isHorizonFrozen;

    /** The servers that lost synced data and have not recovered since. */
    private final BitSet wiped = new BitSet();

    /** The logs of so many servers, in a cluster that begins with this configuration. */
    public ReplicaLogs(int servers, Configuration initial) {
        chains = new LongList[servers];
        configurations = new SeenConfigurations[servers];
        for (int server = 0; server < servers; server++) {
            chains[server] = new LongList();
            configurations[server] = new SeenConfigurations(initial);
        }
        lastIndexes = new long[servers];
        lastChains = new long[servers];
        storedIndexes = new long[servers];
        commitIndexes = new long[servers];
        bases = new long[servers];
        settledBases = new long[servers];
        unsettledBases = new long[servers];
        snapshotChains.put(0L, 0L);
    }

    /** Before this index nothing needs to be known. */
    public long horizon() {
        return horizon;
    }

    /** The chained hash at an index of a server's log; 0 at index 0, and where it is forgotten. */
    long chain(int server, long index) {
        return index == lastIndexes[server] && lastChains[server] != 0 ? lastChains[server] : chains[server].get(index);
    }

    /** Up to here a server knows its log to be committed. */
    long commitIndex(int server) {
        return commitIndexes[server];
    }

    /** The configuration that a server has to use: the latest one in its log, committed or not (dissertation 4.1). */
    Configuration configuration(int server) {
        return configurations[server].latest();
    }

    /** All configurations that a server has in its log. Not to be changed. */
    SeenConfigurations configurations(int server) {
        return configurations[server];
    }

    /**
     * Whether a server has this log up to this index. What it has compacted was the same on all, or it would not have
     * been committed there.
     */
    boolean holds(int server, long index, long chain) {
        return lastIndexes[server] >= index && (index < bases[server] || chain(server, index) == chain);
    }

    /** Whether a server has this log up to this index on its disk. */
    boolean stores(int server, long index, long chain) {
        return storedIndexes[server] >= index && holds(server, index, chain);
    }

    /** A server may return to the log that it has now, so nothing more may be forgotten. */
    void freezeHorizon() {
        isHorizonFrozen = true;
    }

    /** A server lost synced data, and may receive again what it had compacted. */
    void wiped(int server) {
        wiped.set(server);
        chains[server] = new LongList();
        lastChains[server] = 0;
        lastIndexes[server] = 0;
        settledBases[server] = 0;
    }

    /** Follows an event. */
    public void follow(int server, RaftEvent event) {
        if (event instanceof RaftEvent.EntriesAppended appended) {
            append(server, appended.firstIndex(), appended.entries());
        } else if (event instanceof RaftEvent.CommitAdvanced advanced) {
            commitIndexes[server] = advanced.commitIndex();
        } else if (event instanceof RaftEvent.LogTruncated truncated) {
            configurations[server].truncatedFrom(truncated.fromIndex());
            lastIndexes[server] = truncated.fromIndex() - 1;
            lastChains[server] = 0;
            storedIndexes[server] = Math.min(storedIndexes[server], lastIndexes[server]);
        } else if (event instanceof RaftEvent.LogStored stored) {
            stored(server, stored.index());
        } else if (event instanceof RaftEvent.SnapshotTaken taken) {
            snapshotChains.putIfAbsent(taken.lastIndex(), chain(server, taken.lastIndex()));
        } else if (event instanceof RaftEvent.LogCompacted compacted) {
            configurations[server].compactedTo(compacted.toIndex());
            bases[server] = compacted.toIndex();
            settle(server, compacted.toIndex());
        } else if (event instanceof RaftEvent.SnapshotInstalled installed) {
            configurations[server].replacedBy(installed.lastIndex(), installed.configuration());
            installed(server, installed.lastIndex());
        } else if (event instanceof RaftEvent.Recovered recovered) {
            if (wiped.get(server) && recovered.snapshotIndex() > 0) {
                installed(server, recovered.snapshotIndex());
            }
            wiped.clear(server);
            unsettledBases[server] = 0;
            bases[server] = recovered.snapshotIndex();
            commitIndexes[server] = recovered.snapshotIndex();
            configurations[server].replacedBy(recovered.snapshotIndex(), recovered.configuration());
            append(server, recovered.snapshotIndex() + 1, recovered.entries());
            storedIndexes[server] = 0;
        }
    }

    private void append(int server, long firstIndex, LogSlice entries) {
        LongList chain = chains[server];
        long hash = chain(server, firstIndex - 1);
        for (int i = 0; i < entries.size(); i++) {
            hash = Mix.mix(hash, entries.get(i).hash());
            chain.set(firstIndex + i, hash);
            configurations[server].appended(firstIndex + i, entries.get(i));
        }
        lastIndexes[server] = firstIndex + entries.size() - 1;
        lastChains[server] = hash;
    }

    private void stored(int server, long index) {
        storedIndexes[server] = index;
        if (unsettledBases[server] > 0 && unsettledBases[server] <= index) {
            settle(server, unsettledBases[server]);
            unsettledBases[server] = 0;
        }
    }

    /** The log of a snapshot is the one of the server that took it. */
    private void installed(int server, long index) {
        chains[server].set(index, snapshotChains.getOrDefault(index, 0L));
        bases[server] = index;
        lastIndexes[server] = index;
        lastChains[server] = 0;
        storedIndexes[server] = 0;
        unsettledBases[server] = index;
    }

    private void settle(int server, long base) {
        settledBases[server] = Math.max(settledBases[server], base);
        chains[server].forgetBefore(settledBases[server]);
        if (isHorizonFrozen) {
            return;
        }
        long lowest = Long.MAX_VALUE;
        long highest = 0;
        for (long settled : settledBases) {
            lowest = Math.min(lowest, settled);
            highest = Math.max(highest, settled);
        }
        horizon = Math.max(horizon, Math.max(lowest, highest - MOST_BEHIND));
        snapshotChains.headMap(horizon).clear();
    }
}
