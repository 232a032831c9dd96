package dev.lockstep.raft;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.node.NodeAssertions.checkAtMost;
import static dev.lockstep.node.NodeAssertions.checkSame;
import static dev.lockstep.raft.RaftMessage.NO_INDEX;

import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Internal;
import dev.lockstep.node.NodeContext;
import dev.lockstep.raft.ClientMessage.ReadAnswer;
import dev.lockstep.raft.ClientMessage.ReadRefused;
import dev.lockstep.raft.ClientMessage.ReadRequest;
import dev.lockstep.raft.Role.Follower;
import dev.lockstep.raft.Role.Leader;
import dev.lockstep.raft.ServerMessage.ReadIndex;
import dev.lockstep.raft.ServerMessage.ReadIndexRequest;
import dev.lockstep.statemachine.ReplicatedMachine;
import org.jspecify.annotations.Nullable;

/**
 * Serves reads that bypass the log (dissertation 6.4). The leader records its commit index as the read index, confirms
 * that it is still the leader, and serves the read once it has applied that index.
 *
 * <p>Reads that arrive during a confirmation share the next one. That confirmation is piggybacked on the next batch of
 * entries, or gets its own heartbeat round as soon as no other is in progress.
 */
@Internal
public final class Reads {

    private final Server server;
    private final ReplicatedMachine machine;
    private final LogApplier applier;
    private final Replication replication;
    private final FollowerReads followerReads;
    private final ReadMode mode;
    private final long leaseNanos;
    private @Nullable Leader leaderRole;

    Reads(Server server, ReplicatedMachine machine, LogApplier applier, Replication replication) {
        this.server = server;
        this.machine = machine;
        this.applier = applier;
        this.replication = replication;
        this.followerReads = new FollowerReads(server, this);
        this.mode = server.options.reads().mode();
        this.leaseNanos = server.options.leaseNanos();
        if (mode == ReadMode.LEASE) {
            long onFastestClock =
                    (long) (leaseNanos * (1 + server.options.reads().clockDriftBound()));
            checkAtMost(
                    onFastestClock,
                    server.options.electionTimeoutMin().toNanos(),
                    "a lease expires before any election timer");
        }
    }

    /** Accepts a client's read. Unless it is served or rejected immediately, {@link #advance} completes it. */
    void onRequest(NodeContext context, int client, ReadRequest request) {
        if (server.isWitness) {
            reject(context, client);
            return;
        }
        if (serveLocally(context, client, request)) {
            return;
        }
        if (server.role() instanceof Leader leader) {
            leader.readAudit.onReadDelayed(context, server, leader);
            await(leader, client, request, 0);
        } else if (mode == ReadMode.FOLLOWER_READ_INDEX && server.role() instanceof Follower follower) {
            followerReads.onRequest(context, follower, client, request);
        } else {
            reject(context, client);
        }
    }

    /** Serves a read if it needs no read index, and returns whether it did. */
    boolean serveLocally(NodeContext context, int client, ReadRequest request) {
        boolean isLocal = mode == ReadMode.LOCAL_STALE
                || (mode == ReadMode.LEASE && server.role() instanceof Leader leader && holdsLease(context, leader));
        if (isLocal) {
            LeaderAudit.onLocalRead(context, server);
            server.readPromises.onRead(applier.lastApplied());
            serve(context, client, request);
        }
        return isLocal;
    }

    /** Handles a follower's request for a read index. */
    void onReadIndexRequest(NodeContext context, int follower, ReadIndexRequest request) {
        // Reject a removed server: it receives no entries, so it would never apply the read index.
        if (request.term() == server.term()
                && server.role() instanceof Leader leader
                && (follower == server.id || leader.sendsTo(follower))) {
            await(leader, follower, null, request.question());
        } else {
            context.send(follower, new ReadIndex(server.term(), request.question(), NO_INDEX));
        }
    }

    void onReadIndex(NodeContext context, ReadIndex serve) {
        followerReads.onReadIndex(context, serve);
    }

    /** Handles the timeout of this follower's read index request. */
    void onTimeout() {
        followerReads.onTimeout();
    }

    /**
     * Counts a follower's response toward the pending confirmations. Even a rejection shows that the follower knows no
     * newer leader.
     */
    void onReply(Leader leader, int follower, long term, long round) {
        leader.audit.onResponse(server, follower, term, round);
        if (term == server.term()) {
            long doneBefore = leader.confirmations.done();
            leader.confirmations.onResponse(follower, round);
            leader.readAudit.onResponse(server, leader.confirmations, doneBefore, follower, round);
        }
    }

    /** Starts a confirmation if one is needed, and serves the reads that are ready. Called after each callback. */
    void advance(NodeContext context) {
        if (leaderRole != null && leaderRole != server.role()) {
            leaderRole.reads.forEach(read -> reject(context, read));
            leaderRole = null;
        }
        if (leaderRole != null) {
            // Forwarding members have already batched their reads, so each of their requests starts a round
            // immediately.
            boolean mayBegin = server.options.requests().forwarding() || !leaderRole.confirmations.isInProgress();
            if (leaderRole.awaitsConfirmation() && mayBegin) {
                replication.sendToAll(context, leaderRole);
                leaderRole.confirmations.begin(server.id, leaderRole.round, context.monotonicNanos());
            }
            serveReadyReads(context, leaderRole);
        }
        followerReads.advance(context, applier.lastApplied());
    }

    /** Serves a read from the current local state. */
    void serve(NodeContext context, int client, ReadRequest request) {
        context.charge(CpuWork.APPLY, 1);
        context.send(
                client,
                new ReadAnswer(
                        request.nonce(), request.number(), applier.lastApplied(), machine.read(request.operation())));
    }

    /** Rejects a read, with a leader hint if this server knows the leader. */
    void reject(NodeContext context, int client) {
        int hint = Role.leaderKnownTo(server.role(), server.id);
        context.send(client, new ReadRefused(server.term(), hint));
    }

    /**
     * Returns whether the leader holds a lease (dissertation 6.4.1). The lease starts when the leader sends a round
     * that a majority then acknowledges. No other leader can be elected until it expires, unless this leader has sent
     * TimeoutNow. The leader must also have committed an entry of its own term, or its commit index may be stale (§8).
     */
    private boolean holdsLease(NodeContext context, Leader leader) {
        return !leader.leaseRevoked
                && server.commitIndex >= leader.firstIndex
                && context.monotonicNanos() - leader.confirmations.leaseStartNanos() < leaseNanos;
    }

    private void await(Leader leader, int from, @Nullable ReadRequest request, long requestId) {
        // Dissertation 6.4, steps 1 and 2. Entries of earlier terms may be committed without the leader's knowledge,
        // but they all precede its no-op.
        long readIndex = Math.max(server.commitIndex, leader.firstIndex);
        checkAtMost(server.commitIndex, readIndex, "a read index covers all committed entries");
        if (!leader.reads.isEmpty()) {
            checkAtMost(leader.reads.getLast().readIndex(), readIndex, "reads wait in the order of their indexes");
        }
        leader.reads.add(new PendingRead(from, request, requestId, readIndex, leader.confirmations.begun() + 1));
        leaderRole = leader;
        leader.audit.onReadQueued(server, leader);
    }

    private void serveReadyReads(NodeContext context, Leader leader) {
        checkSame(server.role(), leader, "only the current leader confirms reads");
        if (leader.awaitsConfirmation()) {
            check(leader.confirmations.isInProgress(), "a read waits only for a confirmation in progress");
        }
        PendingRead read = leader.reads.peek();
        while (read != null && read.isDue(leader.confirmations.done(), applier.lastApplied())) {
            leader.reads.remove();
            leader.audit.onReadDue(server, read);
            server.readPromises.onRead(read.readIndex());
            checkAtMost(
                    read.confirmation(),
                    leader.confirmations.done(),
                    "leadership is confirmed before a read is served");
            if (read.request() != null) {
                checkAtMost(
                        read.readIndex(), applier.lastApplied(), "the read index is applied before a read is served");
                serve(context, read.from(), read.request());
            } else {
                context.send(read.from(), new ReadIndex(server.term(), read.requestId(), read.readIndex()));
            }
            read = leader.reads.peek();
        }
    }

    private void reject(NodeContext context, PendingRead read) {
        if (read.request() != null) {
            reject(context, read.from());
        } else {
            context.send(read.from(), new ReadIndex(server.term(), read.requestId(), NO_INDEX));
        }
    }
}
