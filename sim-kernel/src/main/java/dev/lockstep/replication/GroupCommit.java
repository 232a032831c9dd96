package dev.lockstep.replication;

import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import java.util.ArrayList;
import java.util.List;

/**
 * Delays messages until the node's earlier writes are durable, without blocking the node. At most one sync is in
 * progress, and all messages queued meanwhile share the next one. A crash discards the queued messages.
 *
 * <p>A node has one instance, and must pass every message that it receives to {@link #receive}:
 *
 * <pre>{@code
 * if (groupCommit.receive(context, message)) {
 *     return;
 * } else if (message instanceof Accept accept) {
 *     context.storage().append(accept, accept.sizeBytes());
 *     groupCommit.sendAfterSync(context, from, new Accepted(accept.slot()));
 * }
 * }</pre>
 */
public final class GroupCommit {

    private record Reply(int to, Message message) {}

    private record Synced() implements Message {
        @Override
        public int sizeBytes() {
            return 0;
        }
    }

    /** The replies that the sync in progress covers. Empty if and only if no sync is in progress. */
    private final List<Reply> syncing = new ArrayList<>();

    private final List<Reply> waiting = new ArrayList<>();

    /** Creates an instance with no queued messages. */
    public GroupCommit() {}

    /**
     * Sends a message once all of the node's writes so far are durable, including unsynced ones that survived a crash.
     * Messages are sent in the order of the calls.
     *
     * @param to the receiver, which may be the node itself
     */
    public void sendAfterSync(NodeContext context, int to, Message message) {
        waiting.add(new Reply(to, message));
        if (syncing.isEmpty()) {
            startSync(context);
        }
    }

    /**
     * Sends the messages that a completed sync covers. Ignores any other message.
     *
     * @return whether the message was such a completion, which needs no further handling
     * @throws IllegalStateException if the sync was started by another instance and this one has none in progress
     */
    public boolean receive(NodeContext context, Message message) {
        if (!(message instanceof Synced)) {
            return false;
        }
        if (syncing.isEmpty()) {
            throw new IllegalStateException("this GroupCommit started no sync: a node must use a single instance");
        }
        for (Reply reply : syncing) {
            context.send(reply.to(), reply.message());
        }
        syncing.clear();
        if (!waiting.isEmpty()) {
            startSync(context);
        }
        return true;
    }

    private void startSync(NodeContext context) {
        syncing.addAll(waiting);
        waiting.clear();
        context.storage().sync(new Synced());
    }
}
