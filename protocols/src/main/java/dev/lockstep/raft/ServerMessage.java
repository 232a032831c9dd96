package dev.lockstep.raft;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.Internal;
import dev.lockstep.random.Mix;
import org.jspecify.annotations.Nullable;

/** A message between servers. Each RPC of the paper and the dissertation is a pair of messages. */
public sealed interface ServerMessage extends RaftMessage {

    /** Returns the sender's current term (§5.1). */
    long term();

    /**
     * The RequestVote RPC (§5.2). The last log index and term show how up-to-date the candidate's log is (§5.4.1).
     *
     * @param disruptive whether the election is part of a leadership transfer, and so overrides leader stickiness
     *     (dissertation 3.10). The flag fits in the header and adds no bytes
     */
    record RequestVote(long term, int candidate, long lastLogIndex, long lastLogTerm, boolean disruptive)
            implements ServerMessage {

        private static final long KIND = ContentHash.hash("request-vote");
        private static final long DISRUPTIVE_KIND = ContentHash.hash("disruptive-request-vote");

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 28;
        }

        @Override
        public long contentHash() {
            long kind = disruptive ? DISRUPTIVE_KIND : KIND;
            return Mix.mix(Mix.mix(Mix.mix(Mix.mix(kind, term), candidate), lastLogIndex), lastLogTerm);
        }
    }

    /** The response to {@link RequestVote}. */
    record Vote(long term, boolean granted) implements ServerMessage {

        private static final long KIND = ContentHash.hash("vote");

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 9;
        }

        @Override
        public long contentHash() {
            return Mix.mix(Mix.mix(KIND, term), granted ? 1 : 2);
        }
    }

    /**
     * A request for a pre-vote in the term after the sender's, which the sender has not yet entered (dissertation 9.6).
     *
     * @param term the sender's current term
     */
    record RequestPreVote(long term, int candidate, long lastLogIndex, long lastLogTerm) implements ServerMessage {

        /** Returns the term in which the election would be held. */
        long electionTerm() {
            return term + 1;
        }

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 28;
        }
    }

    /**
     * The response to {@link RequestPreVote}.
     *
     * @param electionTerm the term in which the election would be held
     */
    record PreVote(long term, long electionTerm, boolean granted) implements ServerMessage {

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 17;
        }
    }

    /**
     * Instructs an up-to-date follower to start an election immediately (dissertation 3.10).
     *
     * @param round as in {@link AppendEntries}. The follower ignores this message if it has seen a later round
     */
    record TimeoutNow(long term, long round) implements ServerMessage {

        private static final long KIND = ContentHash.hash("timeout-now");

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 16;
        }

        @Override
        public long contentHash() {
            return Mix.mix(Mix.mix(KIND, term), round);
        }
    }

    /**
     * The AppendEntries RPC, which replicates entries and, when empty, serves as the heartbeat (§5.2, §5.3).
     *
     * @param term the leader's term
     * @param leader the leader's id, so that followers can redirect clients
     * @param prevLogIndex the index of the entry immediately preceding the new ones
     * @param prevLogTerm the term of that entry
     * @param entries the entries to store
     * @param leaderCommit the leader's commit index
     * @param round the leader's send round, a counter within its term. The response echoes it, so that the leader can
     *     recognize stale responses
     */
    record AppendEntries(
            long term, int leader, long prevLogIndex, long prevLogTerm, LogSlice entries, long leaderCommit, long round)
            implements ServerMessage {

        private static final long KIND = ContentHash.hash("append-entries");

        /** Returns the index of the last new entry, or prevLogIndex if there is none. */
        long lastIndex() {
            return prevLogIndex + entries.size();
        }

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 44 + entries.sizeBytes();
        }

        @Override
        public long contentHash() {
            long hash = Mix.mix(Mix.mix(Mix.mix(KIND, term), leader), prevLogIndex);
            hash = Mix.mix(Mix.mix(hash, prevLogTerm), entries.hash());
            return Mix.mix(Mix.mix(hash, leaderCommit), round);
        }
    }

    /**
     * The response to a successful AppendEntries.
     *
     * @param matchIndex the highest index at which the follower's log is durable and known to match the leader's
     */
    record Appended(long term, long round, long matchIndex) implements ServerMessage {

        private static final long KIND = ContentHash.hash("appended");

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 24;
        }

        @Override
        public long contentHash() {
            return Mix.mix(Mix.mix(Mix.mix(KIND, term), round), matchIndex);
        }
    }

    /**
     * The response to a failed AppendEntries: the follower has no entry of term prevLogTerm at prevLogIndex, or the
     * sender's term is stale. The hint lets the leader back up by at least one term per rejection (end of §5.3).
     *
     * @param hintIndex the highest index at which the two logs may match, as far as the follower knows
     * @param hintTerm the term of the follower's entry at that index
     */
    record Rejected(long term, long round, long hintIndex, long hintTerm) implements ServerMessage {

        private static final long KIND = ContentHash.hash("rejected");

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 32;
        }

        @Override
        public long contentHash() {
            return Mix.mix(Mix.mix(Mix.mix(Mix.mix(KIND, term), round), hintIndex), hintTerm);
        }
    }

    /**
     * The InstallSnapshot RPC: one chunk of a snapshot, for a follower that needs entries that the leader has compacted
     * (§7, Figure 13). An empty chunk is a heartbeat.
     *
     * <p>The state is an object, and is not actually split. Each chunk accounts for a part of its size, all chunks must
     * arrive, and the last one carries the object.
     *
     * @param lastIndex the last index included in the snapshot
     * @param lastTerm the term of the entry at that index
     * @param offset the byte offset of this chunk in the snapshot
     * @param dataBytes the number of snapshot bytes in this chunk
     * @param snapshot the snapshot if this is the last chunk, otherwise null
     * @param round as in {@link AppendEntries}
     */
    record InstallSnapshot(
            long term,
            int leader,
            long lastIndex,
            long lastTerm,
            long offset,
            int dataBytes,
            @Nullable Snapshot snapshot,
            long round)
            implements ServerMessage {

        private static final long KIND = ContentHash.hash("install-snapshot");

        @Override
        public int sizeBytes() {
            return Math.addExact(HEADER_BYTES + 49, dataBytes);
        }

        @Override
        public long contentHash() {
            long hash = Mix.mix(Mix.mix(Mix.mix(KIND, term), leader), lastIndex);
            hash = Mix.mix(Mix.mix(Mix.mix(hash, lastTerm), offset), dataBytes);
            return Mix.mix(Mix.mix(hash, round), snapshot == null ? 0 : snapshot.contentHash());
        }
    }

    /**
     * The response to {@link InstallSnapshot}. The last chunk is instead acknowledged by {@link Appended}, once the
     * snapshot is durable.
     *
     * @param lastIndex identifies the snapshot
     * @param offset the number of contiguous bytes that the follower has received
     */
    record SnapshotReceived(long term, long lastIndex, long offset, long round) implements ServerMessage {

        private static final long KIND = ContentHash.hash("snapshot-received");

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 32;
        }

        @Override
        public long contentHash() {
            return Mix.mix(Mix.mix(Mix.mix(Mix.mix(KIND, term), lastIndex), offset), round);
        }
    }

    /**
     * A heartbeat that may overtake entries, sent only with {@link ReplicationOptions#separateConnections}. It follows an
     * entry that the receiver has acknowledged, so it passes the consistency check unless the receiver has lost data.
     */
    @Internal
    record Heartbeat(AppendEntries value) implements ServerMessage, Envelope {

        @Override
        public long term() {
            return value.term();
        }

        @Override
        public int sizeBytes() {
            return value.sizeBytes();
        }

        @Override
        public long contentHash() {
            return value.contentHash();
        }
    }

    /**
     * A heartbeat that also asks an up-to-date follower to stop its election timer. The flag fits in the header and adds
     * no bytes.
     */
    @Internal
    record Quiesce(AppendEntries heartbeat) implements ServerMessage {

        @Override
        public long term() {
            return heartbeat.term();
        }

        @Override
        public int sizeBytes() {
            return heartbeat.sizeBytes();
        }
    }

    /** The response of a follower that has accepted the {@link Quiesce} of a round. */
    @Internal
    record QuiesceAccepted(long term, long round) implements ServerMessage {

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 16;
        }
    }

    /** Asks a leader to resume its heartbeats, because the sender's election timer is running. */
    @Internal
    record Wake(long term) implements ServerMessage {

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 8;
        }
    }

    /**
     * A request to the leader for a read index (dissertation 6.4).
     *
     * @param question the request id, which the response echoes
     */
    record ReadIndexRequest(long term, long question) implements ServerMessage {

        private static final long KIND = ContentHash.hash("read-index-request");

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 16;
        }

        @Override
        public long contentHash() {
            return Mix.mix(Mix.mix(KIND, term), question);
        }
    }

    /**
     * The response to {@link ReadIndexRequest}.
     *
     * @param index the index that must be applied before serving the reads that preceded the request, or
     *     {@link RaftMessage#NO_INDEX}
     */
    record ReadIndex(long term, long question, long index) implements ServerMessage {

        private static final long KIND = ContentHash.hash("read-index");

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 24;
        }

        @Override
        public long contentHash() {
            return Mix.mix(Mix.mix(Mix.mix(KIND, term), question), index);
        }
    }

    /**
     * A heartbeat that measures a link, sent only with {@link AdaptiveTimeoutOptions adaptive timeouts}.
     *
     * @param id counts the probes on this link in this term, from 1
     * @param sentNanos the leader's monotonic clock, which the reply echoes
     * @param roundTripNanos the longest round-trip time that the leader has measured since its previous probe, or 0
     * @param intervalNanos the longest time for which the leader will leave this link idle, or 0 for no guarantee
     */
    @Internal
    record Probe(long term, long id, long sentNanos, long roundTripNanos, long intervalNanos) implements ServerMessage {

        private static final long KIND = ContentHash.hash("probe");

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 40;
        }

        @Override
        public long contentHash() {
            return Mix.mix(
                    Mix.mix(Mix.mix(Mix.mix(Mix.mix(KIND, term), id), sentNanos), roundTripNanos), intervalNanos);
        }
    }

    /**
     * The response to {@link Probe}.
     *
     * @param intervalNanos the heartbeat interval that the follower requests, or 0 for none
     */
    @Internal
    record ProbeReply(long term, long id, long sentNanos, long intervalNanos) implements ServerMessage {

        private static final long KIND = ContentHash.hash("probe-reply");

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 32;
        }

        @Override
        public long contentHash() {
            return Mix.mix(Mix.mix(Mix.mix(Mix.mix(KIND, term), id), sentNanos), intervalNanos);
        }
    }
}
