package dev.lockstep.raft;

import dev.lockstep.node.Storage;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.statemachine.KeyValueStore;
import dev.lockstep.statemachine.ReplicatedMachine;
import dev.lockstep.statemachine.ReplicatedState;
import org.jspecify.annotations.Nullable;

/**
 * Preloads the initial records as a snapshot on the disks of the initial members. The snapshot covers one entry of term
 * 0, which no leader can append. A server with an empty disk is therefore behind every member, and can catch up only
 * through InstallSnapshot.
 */
final class Preloading {

    private static final long INDEX = 1;
    private static final long TERM = 0;

    private static final long RECORD_OVERHEAD_BYTES = 16;

    private Preloading() {}

    /** Returns an upper estimate of the size of the preloaded records in a snapshot. */
    static long maxBytes(Cluster cluster) {
        InitialRecords records = cluster.initialRecords();
        return records.count() * (records.valueBytes() + RECORD_OVERHEAD_BYTES);
    }

    /** Returns the state in the preloaded snapshot, or null if there are no initial records. */
    static @Nullable ReplicatedState state(RaftOptions options, Cluster cluster) {
        if (cluster.initialRecords().isEmpty()) {
            return null;
        }
        KeyValueStore store = new KeyValueStore(cluster.initialRecords());
        return new ReplicatedMachine(store, options.sessions().capacity(), SessionOptions.TICKS).snapshot();
    }

    static void write(RaftOptions options, Cluster cluster, int server, Storage storage) {
        Configuration members = options.membership().initial(cluster);
        ReplicatedState state = state(options, cluster);
        if (state != null && members.isMember(server)) {
            Snapshot snapshot = new Snapshot(INDEX, TERM, members, state);
            Compaction.write(storage, options.isWitness(server) ? Witnesses.metadataOf(snapshot) : snapshot, 0);
            storage.discardBefore(INDEX);
        }
    }

    /**
     * Returns the initial state of a server. The initial term and log follow the snapshot, so a server without the
     * snapshot has neither.
     */
    static InitialState initialState(RaftOptions options, Cluster cluster, Storage storage) {
        boolean lacksRecords = !cluster.initialRecords().isEmpty() && Compaction.recover(storage) == null;
        return lacksRecords ? InitialState.NONE : options.initialState();
    }
}
