package dev.lockstep.raft.invariants;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.raft.RaftEvent;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the servers that need one snapshot after another, because more entries are committed during a transfer than the
 * leader retains. Such a server advances, but never applies an entry.
 */
final class SnapshotLoops {

    /** A loop has ended once its next snapshot is this many times as late as its last one. */
    private static final int MAX_SLOWDOWN = 2;

    private record Installation(long index, long timeNanos, long loopsUntilNanos) {}

    private final long trailingEntries;

    /** The last snapshot of each server that has neither appended an entry nor restarted since. */
    private final Map<Integer, Installation> latest = new TreeMap<>();

    private long nowNanos;

    SnapshotLoops(long trailingEntries) {
        this.trailingEntries = trailingEntries;
    }

    void follow(long timeNanos, int node, ProtocolEvent event) {
        nowNanos = timeNanos;
        if (event instanceof RaftEvent.SnapshotInstalled installed) {
            Installation previous = latest.get(node);
            long periodNanos = previous != null && installed.lastIndex() - previous.index > trailingEntries
                    ? timeNanos - previous.timeNanos
                    : 0;
            latest.put(
                    node, new Installation(installed.lastIndex(), timeNanos, timeNanos + MAX_SLOWDOWN * periodNanos));
        } else if (event instanceof RaftEvent.EntriesAppended || event instanceof RaftEvent.Recovered) {
            latest.remove(node);
        }
    }

    boolean contains(int server) {
        Installation last = latest.get(server);
        return last != null && nowNanos < last.loopsUntilNanos;
    }
}
