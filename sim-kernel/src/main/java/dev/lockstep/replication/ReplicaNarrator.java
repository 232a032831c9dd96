package dev.lockstep.replication;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Narrator;
import dev.lockstep.protocol.Telling;
import org.jspecify.annotations.Nullable;

/** Describes {@link ReplicaEvent}s for {@code explain}. */
final class ReplicaNarrator implements Narrator {

    @Override
    public @Nullable Telling tell(int node, ProtocolEvent event) {
        if (event instanceof ReplicaEvent.BecameLeader elected) {
            return Telling.turn("becomes leader of term " + elected.term());
        } else if (event instanceof ReplicaEvent.SteppedDown) {
            return Telling.turn("steps down");
        } else if (event instanceof ReplicaEvent.Status) {
            return Telling.DETAIL;
        } else if (event instanceof ReplicaEvent.Applied applied) {
            return Telling.step("applies index " + applied.index() + content(applied));
        } else if (event instanceof ReadOrRetry entry) {
            return Telling.step((entry.isRead() ? "serves a read" : "ignores a retry") + " at index " + entry.index()
                    + " (operation " + entry.operationId() + ")");
        } else if (event instanceof ReplicaEvent.SnapshotTaken taken) {
            return Telling.step("takes a snapshot up to index " + taken.index());
        } else if (event instanceof ReplicaEvent.SnapshotInstalled installed) {
            return Telling.turn("installs a snapshot up to index " + installed.index());
        } else if (event instanceof ReplicaEvent.MembersChanged changed) {
            return Telling.turn("learns that the voters are " + changed.voters());
        } else if (event instanceof ReplicaEvent.Restarted restarted) {
            return Telling.turn("restarts the library" + (restarted.isNewMember() ? " as a new member" : ""));
        }
        return null;
    }

    private static String content(ReplicaEvent.Applied applied) {
        if (applied.operationId() != ReplicaEvent.Applied.NO_OPERATION) {
            return " (operation " + applied.operationId() + ")";
        }
        return applied.hash() == 0 ? " (no-op)" : "";
    }
}
