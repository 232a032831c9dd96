package dev.lockstep.raft;

import static dev.lockstep.raft.RaftMessage.NOBODY;

import dev.lockstep.node.NodeContext;
import dev.lockstep.raft.ClientMessage.ActionDone;
import dev.lockstep.raft.ClientMessage.ActionElsewhere;
import dev.lockstep.raft.ClientMessage.ActionRefused;
import dev.lockstep.raft.ClientMessage.ActionReply;
import dev.lockstep.raft.ClientMessage.ActionRequest;
import dev.lockstep.raft.ClientMessage.ActionUnderWay;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the clients that are waiting at this server for an administrative action, and caches recent replies. A client
 * that requests an action already in progress waits for the same outcome. A request that the client or the network
 * duplicates after completion gets the cached reply, and does not restart the action.
 */
final class AdminWaiters {

    /** Duplicates arrive within a few retry timeouts, and few actions complete in that time. */
    private static final int MAX_CACHED_REPLIES = 64;

    private final Server server;
    private final List<Waiter> waiting = new ArrayList<>();
    private final Deque<CachedReply> cachedReplies = new ArrayDeque<>(1);
    private @Nullable Role leaderRole;

    AdminWaiters(Server server) {
        this.server = server;
    }

    /** Returns whether any client is waiting for the action, which means that it is in progress. */
    boolean isAwaited(RaftAction action) {
        return waiting.stream().anyMatch(known -> known.request.action().equals(action));
    }

    boolean hasAny() {
        return !waiting.isEmpty();
    }

    /** Registers a client as waiting for the action that it requested. Idempotent. */
    void add(int client, ActionRequest request) {
        leaderRole = server.role();
        Waiter added = new Waiter(client, request);
        if (!waiting.contains(added)) {
            waiting.add(added);
        }
    }

    /** Notifies a client that its action is in progress, unless it has already ended. */
    void reportInProgress(NodeContext context, int client, ActionRequest request) {
        if (waiting.contains(new Waiter(client, request))) {
            context.send(client, new ActionUnderWay(request.requestId()));
        }
    }

    /** Resends the cached reply to a request, and returns whether there was one. */
    boolean resendCachedReply(NodeContext context, int client, ActionRequest request) {
        for (CachedReply known : cachedReplies) {
            if (known.client == client && known.reply.requestId() == request.requestId()) {
                context.send(client, known.reply);
                return true;
            }
        }
        return false;
    }

    /** Notifies all waiting clients that the action has taken effect. */
    void complete(NodeContext context, RaftAction action) {
        for (Waiter client : remove(action)) {
            sendReply(context, client.client, new ActionDone(client.request.requestId()));
        }
    }

    /** Notifies all waiting clients that the action was rejected or aborted. */
    void reject(NodeContext context, RaftAction action, String reason) {
        for (Waiter client : remove(action)) {
            sendReply(context, client.client, new ActionRefused(client.request.requestId(), reason));
        }
    }

    /** Redirects a client, with a leader hint if this server knows the leader. */
    void redirect(NodeContext context, int client, ActionRequest request) {
        waiting.remove(new Waiter(client, request));
        int hint = Role.leaderKnownTo(server.role(), server.id);
        context.send(client, new ActionElsewhere(request.requestId(), server.term(), hint));
    }

    /**
     * Redirects waiting clients once this server has stepped down and knows its successor. An earlier redirect would
     * only make them search. Called after each callback.
     */
    void advance(NodeContext context) {
        if (!waiting.isEmpty()
                && leaderRole != server.role()
                && Role.leaderKnownTo(server.role(), server.id) != NOBODY) {
            for (Waiter client : List.copyOf(waiting)) {
                redirect(context, client.client, client.request);
            }
        }
    }

    private List<Waiter> remove(RaftAction action) {
        List<Waiter> removed = new ArrayList<>(waiting);
        removed.removeIf(client -> !client.request.action().equals(action));
        waiting.removeAll(removed);
        return removed;
    }

    private void sendReply(NodeContext context, int client, ActionReply reply) {
        if (cachedReplies.size() == MAX_CACHED_REPLIES) {
            cachedReplies.removeFirst();
        }
        cachedReplies.addLast(new CachedReply(client, reply));
        context.send(client, reply);
    }

    private record Waiter(int client, ActionRequest request) {}

    private record CachedReply(int client, ActionReply reply) {}
}
