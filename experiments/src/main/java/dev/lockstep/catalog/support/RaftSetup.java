package dev.lockstep.catalog.support;

import dev.lockstep.node.Internal;
import dev.lockstep.raft.InitialState;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.ReplicationOptions;
import dev.lockstep.raft.SnapshotOptions;
import java.time.Duration;
import java.util.List;

/** Raft options that several experiments share. */
@Internal
public final class RaftSetup {

    private RaftSetup() {}

    /** Returns the default options with the given limit on entries per AppendEntries. */
    public static RaftOptions withMaxBatchEntries(int entries) {
        ReplicationOptions defaults = ReplicationOptions.DEFAULTS;
        return RaftOptions.DEFAULTS.withBatches(defaults.batchDelay(), entries, defaults.maxBatchBytes());
    }

    /**
     * Returns an initial state in which the given server leads term 1, so that no election precedes the measurement.
     */
    public static InitialState ledBy(int leader) {
        List<Integer> equalLogs = List.of();
        return new InitialState(1, leader, equalLogs);
    }

    /**
     * Returns options that exercise rare code paths. Batches are small because otherwise a leader's first entry would
     * always travel with the older ones, and the commit rule of §5.4.2 would never be tested.
     */
    public static RaftOptions stressed() {
        return withMaxBatchEntries(4)
                .withTimeouts(Duration.ofMillis(300), Duration.ofMillis(600), Duration.ofMillis(60))
                .withSnapshots(frequentSnapshots());
    }

    /**
     * Returns options for about two multi-chunk snapshots per second, so that even a short outage requires
     * InstallSnapshot.
     */
    private static SnapshotOptions frequentSnapshots() {
        long everyEntries = 50;
        long trailingEntries = 10;
        int chunkBytes = 1_000;
        SnapshotOptions off = SnapshotOptions.NEVER;
        return new SnapshotOptions(
                everyEntries, off.everyLogBytes(), off.timesLastSnapshot(), trailingEntries, chunkBytes);
    }
}
