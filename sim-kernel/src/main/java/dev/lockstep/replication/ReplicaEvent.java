package dev.lockstep.replication;

import dev.lockstep.node.ProtocolEvent;
import java.util.List;

/**
 * What a server reports about the library. A {@link ReplicaState} reports {@link Applied}, {@link SnapshotTaken} and {@link
 * SnapshotInstalled}; the adapter reports the others from the library's listeners.
 */
public sealed interface ReplicaEvent extends ProtocolEvent {

    /** The server leads this term. It may report that more than once. */
    record BecameLeader(long term) implements ReplicaEvent {}

    /** The server does not lead. It may report that even if it never did; a crash needs no report. */
    record SteppedDown() implements ReplicaEvent {}

    /**
     * The server's current position. Optional, and reported as often as is convenient.
     *
     * @param term a term that is durable, so that it must survive a crash
     * @param commitIndex may start again from 0 after a restart
     * @param member identifies the member, if a server can rejoin under a new identity whose term starts again from 0
     */
    record Status(long term, long commitIndex, int member) implements ReplicaEvent {

        /** The position of a server that always has the same identity. */
        public Status(long term, long commitIndex) {
            this(term, commitIndex, 0);
        }
    }

    /**
     * The state machine applied a committed entry. Indexes may have gaps, since a library need not pass its own entries to the state
     * machine, but all servers must report the same indexes.
     *
     * @param hash of the entry and, if the server knows it, of its result
     * @param operationId of the write that took effect; {@link #NO_OPERATION} for any other entry, such as a deduplicated retry
     */
    record Applied(long index, long hash, long operationId) implements ReplicaEvent {

        /** The operation id of an entry that executed no write. */
        public static final long NO_OPERATION = -1;
    }

    /** The state machine wrote a snapshot of all entries up to this index. */
    record SnapshotTaken(long index, long stateHash) implements ReplicaEvent {}

    /** The state machine replaced its state with a snapshot, from its own disk or from another server. */
    record SnapshotInstalled(long index, long stateHash) implements ReplicaEvent {}

    /**
     * The server learned of a committed configuration, possibly an old one while it replays its log.
     *
     * @param voters the replicas that vote; in a joint configuration, those of the new one
     */
    record MembersChanged(List<Integer> voters) implements ReplicaEvent {

        /** Copies and sorts the list. */
        public MembersChanged {
            voters = voters.stream().sorted().toList();
        }
    }

    /**
     * The adapter restarted the library with an empty state machine, although the node did not crash.
     *
     * @param isNewMember whether it also discarded the library's files, so that the term starts again from 0
     */
    record Restarted(boolean isNewMember) implements ReplicaEvent {}
}
