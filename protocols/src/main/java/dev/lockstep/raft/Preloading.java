package dev.lockstep.raft;

import dev.lockstep.node.Storage;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.statemachine.KeyValueStore;
import dev.lockstep.statemachine.ReplicatedMachine;
import dev.lockstep.statemachine.ReplicatedState;
import org.jspecify.annotations.Nullable;

/**
 * Initial records are a snapshot on the disks of the initial members. It replaces one entry of term 0, which no leader can
 * append. So a server with an empty disk is behind every member, and catches up only through InstallSnapshot.
 */
final class Preloading {

    private static final long INDEX = 1;
    private static final long TERM = 0;

    private Preloading() {}

    /** The state of that snapshot, or null without initial records. */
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

    /** The initial term and log follow the snapshot, so a server that lacks it has neither. */
    static InitialState initialState(RaftOptions options, Cluster cluster, Storage storage) {
        boolean lacksRecords = !cluster.initialRecords().isEmpty() && Compaction.recover(storage) == null;
        return lacksRecords ? InitialState.NONE : options.initialState();
    }
}
