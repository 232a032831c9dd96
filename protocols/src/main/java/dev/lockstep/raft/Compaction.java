package dev.lockstep.raft;

import static dev.lockstep.node.NodeAssertions.checkAtMost;
import static dev.lockstep.node.NodeAssertions.checkBelow;
import static dev.lockstep.node.NodeAssertions.checkSame;

import dev.lockstep.node.CpuWork;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Storage;
import dev.lockstep.statemachine.ReplicatedMachine;
import org.jspecify.annotations.Nullable;

/**
 * Log compaction (§7; dissertation 5.1). Each server independently takes snapshots of its state machine, and discards
 * the log prefix that a snapshot covers once the snapshot is durable.
 *
 * <p>Taking a snapshot blocks the server for the CPU time of serializing it. The disk write proceeds in the background,
 * and later syncs queue up after it. An {@linkplain SnapshotOptions#incremental incremental} snapshot writes only its
 * metadata.
 */
final class Compaction {

    private static final String CELL = "snapshot";

    private final Server server;
    private final ReplicatedMachine machine;
    private final SnapshotOptions policy;
    private final GuardOptions guards;
    private @Nullable Snapshot latest;
    private @Nullable Snapshot beingStored;
    private long bytesSinceSnapshot;
    private long pausedUntilNanos = Long.MIN_VALUE;

    /** If the snapshot being stored has no sync of its own, the first entry written after it, whose sync covers it. */
    private long coveringIndex = Long.MAX_VALUE;

    Compaction(Server server, ReplicatedMachine machine, @Nullable Snapshot recovered, GuardOptions guards) {
        this.server = server;
        this.machine = machine;
        this.policy = server.options.snapshots();
        this.latest = recovered;
        this.guards = guards;
    }

    /** Returns the stored snapshot, or null if there is none. */
    static @Nullable Snapshot recover(Storage storage) {
        return storage.get(CELL, Snapshot.class);
    }

    /**
     * Overwrites the stored snapshot. Only {@code unwrittenBytes} are charged to the disk; the rest were written
     * earlier.
     */
    static void write(Storage storage, Snapshot snapshot, long unwrittenBytes) {
        storage.put(CELL, snapshot, unwrittenBytes);
    }

    /** Returns the latest complete snapshot, or null if there is none. */
    @Nullable
    Snapshot latest() {
        return latest;
    }

    /** Accounts for newly applied entries, and takes a snapshot if one is due. */
    void onApplied(NodeContext context, LogSlice entries, long lastApplied) {
        if (!policy.areTaken()) {
            return;
        }
        if (beingStored != null && server.log.durableIndex() >= coveringIndex) {
            onStored(context, beingStored.lastIndex());
        }
        bytesSinceSnapshot += entries.sizeBytes();
        long lastIndex = latest == null ? 0 : latest.lastIndex();
        long lastBytes = latest == null ? 0 : latest.sizeBytes();
        if (beingStored == null && policy.isDue(lastApplied - lastIndex, bytesSinceSnapshot, lastBytes)) {
            take(context, lastApplied);
            sync(context, lastApplied);
        } else if (beingStored == null && isDueEarly(lastApplied - lastIndex)) {
            take(context, lastApplied);
            coveringIndex = server.log.lastIndex() + 1;
        }
    }

    private boolean isDueEarly(long entries) {
        return guards.compactEveryEntries() > 0 && entries > guards.compactEveryEntries() && policy.incremental();
    }

    /** Retains the log for {@link GuardOptions#compactionPause}, because a follower is receiving a snapshot. */
    void pause(NodeContext context) {
        pausedUntilNanos = context.monotonicNanos() + guards.compactionPause().toNanos();
    }

    /** Compacts the log once a local snapshot is durable, retaining the trailing entries for lagging followers. */
    void onStored(NodeContext context, long snapshotIndex) {
        if (beingStored == null || beingStored.lastIndex() != snapshotIndex) {
            return; // superseded by a snapshot from the leader
        }
        latest = beingStored;
        beingStored = null;
        long index = snapshotIndex - policy.trailingEntries();
        if (index > server.log.baseIndex() && context.monotonicNanos() >= pausedUntilNanos) {
            server.log.compactTo(context.storage(), index);
            context.emit(new RaftEvent.LogCompacted(index, snapshotIndex));
            checkAtMost(server.log.baseIndex(), latest.lastIndex(), "a durable snapshot covers all compacted entries");
        }
    }

    /** Records that a snapshot from the leader has replaced the state and the log. */
    void onInstalled(Snapshot snapshot) {
        latest = snapshot;
        beingStored = null;
        bytesSinceSnapshot = 0;
    }

    private void take(NodeContext context, long index) {
        checkSame(beingStored, null, "one snapshot is stored at a time");
        checkAtMost(index, server.commitIndex, "a snapshot contains only committed entries");
        checkBelow(server.log.baseIndex(), index, "a snapshot is newer than the last one");
        Snapshot snapshot = new Snapshot(
                index, server.log.termAt(index), server.log.configurations().asOf(index), machine.snapshot());
        beingStored = snapshot;
        bytesSinceSnapshot = 0;
        if (!policy.incremental()) {
            context.charge(CpuWork.SNAPSHOT_KIB, snapshot.kibibytes());
        }
        context.emit(new RaftEvent.SnapshotTaken(
                index, snapshot.lastTerm(), snapshot.state().hash(), snapshot.sizeBytes()));
        if (server.isAudited) {
            context.emit(new Claim.SnapshotConfiguration(index, snapshot.configuration()));
        }
        long unwrittenBytes =
                snapshot.sizeBytes() - (policy.incremental() ? snapshot.state().sizeBytes() : 0);
        write(context.storage(), snapshot, unwrittenBytes);
    }

    private void sync(NodeContext context, long index) {
        coveringIndex = Long.MAX_VALUE;
        RaftMessage.SnapshotSynced done = new RaftMessage.SnapshotSynced(index);
        if (server.options.persistence() == Persistence.BLOCKING) {
            context.storage().force();
            context.send(context.id(), done);
        } else {
            context.storage().sync(done);
        }
    }
}
