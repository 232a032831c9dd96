package dev.lockstep.replication;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ReplicaProgress;
import java.util.List;

/**
 * The events through which a server reports the library's activity. A {@link ReplicaState} emits {@link Applied},
 * {@link SnapshotTaken} and {@link SnapshotInstalled}; the adapter emits the others from the library's listeners.
 */
public sealed interface ReplicaEvent extends ProtocolEvent {

    /** The server is the leader of this term. It may report this more than once. */
    record BecameLeader(long term) implements ReplicaEvent {}

    /** The server is not the leader. It may report this even if it never was. A crash needs no report. */
    record SteppedDown() implements ReplicaEvent {}

    /**
     * The server's current term and commit index. This event is optional and may be emitted at any frequency.
     *
     * @param term a term that has been persisted, and so must survive a crash
     * @param commitIndex the commit index, which may start from 0 again after a restart
     * @param member the member's identity, if a server can rejoin under a new identity whose term starts from 0 again
     */
    record Status(long term, long commitIndex, int member) implements ReplicaEvent {

        /** Creates the status of a server whose identity never changes. */
        public Status(long term, long commitIndex) {
            this(term, commitIndex, 0);
        }
    }

    /**
     * The state machine applied a committed entry. Indexes may have gaps, since a library need not pass its internal
     * entries to the state machine, but all servers must report the same indexes.
     *
     * @param hash the hash of the entry and, if the server knows it, of its result; 0 for a no-op
     * @param operationId the id of the write that took effect, or {@link #NO_OPERATION} for any other entry, such as a
     *     deduplicated retry
     */
    record Applied(long index, long hash, long operationId) implements ReplicaEvent, ReplicaProgress {

        /** The operation id of an entry that executed no write. */
        public static final long NO_OPERATION = -1;

        @Internal
        @Override
        public long appliedPosition() {
            return index;
        }
    }

    /** The state machine wrote a snapshot of all entries up to this index. */
    record SnapshotTaken(long index, long stateHash) implements ReplicaEvent {}

    /** The state machine replaced its state with a snapshot, from its own disk or from another server. */
    record SnapshotInstalled(long index, long stateHash) implements ReplicaEvent, ReplicaProgress.Restored {
        @Internal
        @Override
        public long appliedPosition() {
            return index;
        }
    }

    /**
     * The server learned of a committed configuration, possibly an old one while it replays its log.
     *
     * @param voters the replicas that vote; in a joint configuration, those of the new one
     */
    record MembersChanged(List<Integer> voters) implements ReplicaEvent, ReplicaProgress.Members {

        /** Copies and sorts the list. */
        public MembersChanged {
            voters = voters.stream().sorted().toList();
        }

        @Internal
        @Override
        public boolean hasMember(int replica) {
            return voters.contains(replica);
        }
    }

    /**
     * The adapter restarted the library with an empty state machine, although the node did not crash.
     *
     * @param isNewMember whether it also discarded the library's files, so that the term starts again from 0
     */
    record Restarted(boolean isNewMember) implements ReplicaEvent {}
}
