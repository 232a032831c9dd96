package org.example.microraft;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;
import java.util.TreeMap;
import org.example.microraft.MicroRaftEvent.SnapshotInstalled;
import org.example.microraft.MicroRaftEvent.SnapshotTaken;

/** Snapshots of the same entries are equal, whoever writes or reads them. */
final class SameSnapshotsEverywhere implements Invariant {

    private final TreeMap<Long, Long> hashes = new TreeMap<>();

    @Override
    public String name() {
        return "same-snapshots-everywhere";
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof SnapshotTaken taken) {
            check(node, "wrote", taken.index(), taken.contentHash());
        } else if (event instanceof SnapshotInstalled installed) {
            check(node, "went on from", installed.index(), installed.contentHash());
        }
    }

    private void check(int node, String what, long index, long hash) {
        Long before = hashes.putIfAbsent(index, hash);
        if (before != null && before != hash) {
            throw violation("node " + node + " " + what + " a snapshot of index " + index
                            + " that differs from another one")
                    .rule("different-snapshot")
                    .nodes(node)
                    .index(index);
        }
    }
}
