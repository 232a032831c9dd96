package dev.lockstep.raft;

import static dev.lockstep.raft.RaftMessage.NOBODY;
import static dev.lockstep.raft.RaftMessage.NO_INDEX;

import dev.lockstep.node.NodeContext;
import dev.lockstep.raft.ClientMessage.ReadRequest;
import dev.lockstep.raft.ServerMessage.ReadIndex;
import dev.lockstep.raft.ServerMessage.ReadIndexRequest;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Linearizable reads of attached clients. As in etcd, every member, including the leader, has one ReadIndex in flight: it obtains an
 * index for a batch of reads, waits until it has applied that index, responds, and only then starts the next batch. Unlike {@link
 * FollowerReads}, it keeps its reads across leader changes.
 */
final class ReadIndexLoop {

    private final Server server;
    private final Reads reads;
    private final OpenRequests open;
    private final Deque<Read> batch = new ArrayDeque<>();
    private final Deque<Read> next = new ArrayDeque<>();
    private long question;
    private long readIndex = NO_INDEX;

    /** The term whose leader has been sent the question; 0 if it is yet to be sent. */
    private long sentInTerm;

    ReadIndexLoop(Server server, Reads reads, OpenRequests open) {
        this.server = server;
        this.reads = reads;
        this.open = open;
    }

    void onRequest(NodeContext context, int client, ReadRequest request) {
        OpenRequests.Id id = new OpenRequests.Id(client, true, request.nonce(), request.number());
        if (open.open(context, id)) {
            next.add(new Read(id, request));
        }
    }

    /** The index is valid whichever leader confirmed it, because every read of the batch arrived before the question was sent. */
    void onReadIndex(ReadIndex response) {
        if (response.question() == question && readIndex == NO_INDEX) {
            readIndex = response.index();
        }
    }

    /** The question or its response may have been lost. */
    void onTimeout() {
        sentInTerm = 0;
    }

    /** To be called after each callback. */
    void settle(NodeContext context, long lastApplied) {
        dropTimedOut(batch);
        dropTimedOut(next);
        if (readIndex != NO_INDEX && readIndex <= lastApplied) {
            for (Read read = batch.poll(); read != null; read = batch.poll()) {
                if (open.close(read.id())) {
                    reads.answer(context, read.id().client(), read.request());
                }
            }
        }
        if (batch.isEmpty() && !next.isEmpty()) {
            batch.addAll(next);
            next.clear();
            // random, so that a response from before a restart matches no later question
            question = context.draw(RaftPurpose.FIRST_QUESTION);
            readIndex = NO_INDEX;
            sentInTerm = 0;
        }
        int leader = Role.leaderKnownTo(server.role(), server.id);
        if (!batch.isEmpty() && readIndex == NO_INDEX && leader != NOBODY && sentInTerm != server.term()) {
            sentInTerm = server.term();
            context.send(leader, new ReadIndexRequest(server.term(), question));
            context.setTimer(RaftTimer.READ_INDEX, server.options.retryTimeout());
        }
    }

    private void dropTimedOut(Deque<Read> queue) {
        while (!queue.isEmpty() && !open.isOpen(queue.getFirst().id())) {
            queue.removeFirst();
        }
    }

    private record Read(OpenRequests.Id id, ReadRequest request) {}
}
