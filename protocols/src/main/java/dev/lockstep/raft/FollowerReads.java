package dev.lockstep.raft;

import static dev.lockstep.node.NodeAssertions.checkAtMost;
import static dev.lockstep.node.NodeAssertions.checkBelow;
import static dev.lockstep.raft.RaftMessage.NOBODY;
import static dev.lockstep.raft.RaftMessage.NO_INDEX;

import dev.lockstep.node.NodeContext;
import dev.lockstep.raft.ClientMessage.ReadRequest;
import dev.lockstep.raft.Role.Follower;
import dev.lockstep.raft.ServerMessage.ReadIndex;
import dev.lockstep.raft.ServerMessage.ReadIndexRequest;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Serves reads on a follower (end of dissertation 6.4). The follower requests a read index, which the leader confirms
 * as it would for a local read, and serves the read once it has applied that index. Reads that arrive while a request
 * is in flight share the next request.
 */
final class FollowerReads {

    private final Server server;
    private final Reads reads;
    private final ArrayDeque<AwaitingIndex> waiting = new ArrayDeque<>(1);
    private final ArrayDeque<AwaitingApply> ready = new ArrayDeque<>(1);
    private @Nullable Follower follower;
    private boolean hasRequestId;
    private long lastRequestId;
    private boolean isRequestInFlight;

    /** The id in the latest request that was sent. Only assertions read it. */
    private long sentRequestId = -1;

    FollowerReads(Server server, Reads reads) {
        this.server = server;
        this.reads = reads;
    }

    /** Queues a client's read for the next read index request. */
    void onRequest(NodeContext context, Follower role, int client, ReadRequest request) {
        if (role.leader == NOBODY) {
            reads.reject(context, client);
            return;
        }
        if (!hasRequestId) {
            // Start at a random id, so that a response from before a crash cannot match a request made after it.
            hasRequestId = true;
            lastRequestId = context.draw(RaftPurpose.FIRST_QUESTION) >>> 1;
        }
        follower = role;
        waiting.add(new AwaitingIndex(client, request, lastRequestId + 1, sentRequestId));
    }

    /** Assigns the leader's read index to all reads that arrived before the request was sent. */
    void onReadIndex(NodeContext context, ReadIndex response) {
        // An id above the last one sent belongs to a request from before a crash.
        if (response.term() != server.term() || follower != server.role() || response.question() > lastRequestId) {
            return;
        }
        isRequestInFlight = isRequestInFlight && response.question() != lastRequestId;
        AwaitingIndex read = waiting.peek();
        while (read != null && read.requestId <= response.question()) {
            waiting.remove();
            if (response.index() == NO_INDEX) {
                reads.reject(context, read.client);
            } else {
                checkBelow(
                        read.sentBefore, response.question(), "a read index is requested after the read has arrived");
                ready.add(new AwaitingApply(read.client, read.request, response.index()));
            }
            read = waiting.peek();
        }
    }

    /** Schedules a new request for all waiting reads, because the request or its response may have been lost. */
    void onTimeout() {
        isRequestInFlight = false;
    }

    /**
     * Requests a read index if one is needed, and serves the reads that are ready. Rejects all reads if the leader has
     * changed.
     */
    void advance(NodeContext context, long lastApplied) {
        if (follower == null) {
            return;
        }
        if (follower != server.role()) {
            ready.forEach(read -> reads.reject(context, read.client));
            waiting.forEach(read -> reads.reject(context, read.client));
            ready.clear();
            waiting.clear();
            follower = null;
            isRequestInFlight = false;
            context.cancelTimer(RaftTimer.READ_INDEX);
            return;
        }
        if (!waiting.isEmpty() && !isRequestInFlight) {
            isRequestInFlight = true;
            lastRequestId++;
            context.send(follower.leader, new ReadIndexRequest(server.term(), lastRequestId));
            sentRequestId = lastRequestId;
            context.setTimer(
                    RaftTimer.READ_INDEX, server.options.heartbeatInterval().toNanos());
        }
        AwaitingApply read = ready.peek();
        while (read != null && read.readIndex <= lastApplied) {
            ready.remove();
            checkAtMost(read.readIndex, server.commitIndex, "a follower serves a read only at its read index");
            reads.serve(context, read.client, read.request);
            read = ready.peek();
        }
    }

    /** A read that is waiting for its read index. */
    private record AwaitingIndex(int client, ReadRequest request, long requestId, long sentBefore) {}

    /** A read that is waiting for its read index to be applied. */
    private record AwaitingApply(int client, ReadRequest request, long readIndex) {}
}
