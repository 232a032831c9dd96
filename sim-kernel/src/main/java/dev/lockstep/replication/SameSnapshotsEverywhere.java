package dev.lockstep.replication;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.replication.ReplicaEvent.SnapshotInstalled;
import dev.lockstep.replication.ReplicaEvent.SnapshotTaken;
import java.util.TreeMap;

/** Snapshots of the same entries are equal, on every server that writes or installs one. */
final class SameSnapshotsEverywhere implements Invariant {

    private record Snapshot(int node, long hash) {}

    private final TreeMap<Long, Snapshot> snapshots = new TreeMap<>();
    private long compared;

    @Override
    public String name() {
        return "same-snapshots-everywhere";
    }

    @Override
    public Examined examined() {
        return compared > 0
                ? Examined.of(compared, "snapshots")
                : new Examined(
                        0,
                        "snapshots",
                        snapshots.isEmpty()
                                ? "no snapshot was taken or installed"
                                : "no two snapshots had the same index");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof SnapshotTaken taken) {
            check(node, "wrote", taken.index(), taken.stateHash());
        } else if (event instanceof SnapshotInstalled installed) {
            check(node, "installed", installed.index(), installed.stateHash());
        }
    }

    private void check(int node, String what, long index, long hash) {
        Snapshot before = snapshots.putIfAbsent(index, new Snapshot(node, hash));
        compared += before == null ? 0 : 1;
        if (before != null && before.hash() != hash) {
            throw violation("node " + node + " " + what + " a snapshot of index " + index
                            + " whose state or client sessions differ from an earlier snapshot of that index on node "
                            + before.node())
                    .rule("different-snapshot")
                    .nodes(node, before.node())
                    .index(index);
        }
    }
}
