package dev.lockstep.replication;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Narrator;
import dev.lockstep.protocol.Telling;
import org.jspecify.annotations.Nullable;

/** Describes {@link ReplicaEvent}s for {@code explain}. */
final class ReplicaNarrator implements Narrator {

    @Override
    public @Nullable Telling tell(int node, ProtocolEvent event) {
        return switch (event) {
            case ReplicaEvent.BecameLeader elected -> Telling.turn("becomes leader of term " + elected.term());
            case ReplicaEvent.SteppedDown _ -> Telling.turn("steps down");
            case ReplicaEvent.Status _ -> Telling.DETAIL;
            case ReplicaEvent.Applied applied -> Telling.step("applies index " + applied.index() + content(applied));
            case ReadOrRetry entry ->
                Telling.step((entry.isRead() ? "serves a read" : "ignores a retry") + " at index " + entry.index()
                        + " (operation " + entry.operationId() + ")");
            case ReplicaEvent.SnapshotTaken taken -> Telling.step("takes a snapshot up to index " + taken.index());
            case ReplicaEvent.SnapshotInstalled installed ->
                Telling.turn("installs a snapshot up to index " + installed.index());
            case ReplicaEvent.MembersChanged changed -> Telling.turn("learns that the voters are " + changed.voters());
            case ReplicaEvent.Restarted restarted ->
                Telling.turn("restarts the library" + (restarted.isNewMember() ? " as a new member" : ""));
            default -> null;
        };
    }

    private static String content(ReplicaEvent.Applied applied) {
        if (applied.operationId() != ReplicaEvent.Applied.NO_OPERATION) {
            return " (operation " + applied.operationId() + ")";
        }
        return applied.hash() == 0 ? " (no-op)" : "";
    }
}
