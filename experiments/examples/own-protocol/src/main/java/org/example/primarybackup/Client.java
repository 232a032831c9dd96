package org.example.primarybackup;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import java.util.TreeMap;
import org.example.primarybackup.PrimaryBackupMessage.Answer;
import org.example.primarybackup.PrimaryBackupMessage.Redirect;
import org.example.primarybackup.PrimaryBackupMessage.Request;

/**
 * A client that sends each operation to the replica it believes to be the primary, and retries on a timeout or a
 * redirect. It retries indefinitely, because an operation that was sent may already have taken effect.
 */
final class Client implements Node {

    private final int replicas;
    private final long retryNanos;
    private final TreeMap<Long, Pending> pending = new TreeMap<>();
    private long view;
    private int target;
    private long lastContactNanos;

    Client(PrimaryBackupOptions options, Cluster cluster) {
        replicas = cluster.replicas();
        retryNanos = options.retryTimeout().toNanos();
    }

    @Override
    public void start(NodeContext context) {}

    @Override
    public void receive(NodeContext context, int from, Message message) {
        switch (message) {
            case Invoke invoke -> onInvoke(context, invoke);
            case Answer answer -> onAnswer(context, from, answer);
            case Redirect redirect -> onRedirect(context, redirect);
            default -> {}
        }
    }

    /** Resends overdue requests, to the next replica if the current target has been silent for a whole timeout. */
    @Override
    public void timeout(NodeContext context, Timer timer) {
        long overdueNanos = context.monotonicNanos() - retryNanos;
        if (lastContactNanos <= overdueNanos) {
            target = (target + 1) % replicas;
        }
        for (Pending operation : pending.values()) {
            if (operation.sentNanos <= overdueNanos) {
                send(context, operation);
            }
        }
        if (!pending.isEmpty()) {
            context.setTimer(PrimaryBackupTimer.RETRY, retryNanos);
        }
    }

    private void onInvoke(NodeContext context, Invoke invoke) {
        if (!(invoke.operation() instanceof KeyValueOperation operation)) {
            context.emit(new ClientEvent.Failed(
                    invoke.operationId(), "operation=" + invoke.operation() + " must be a KeyValueOperation"));
            return;
        }
        if (pending.isEmpty()) {
            lastContactNanos = context.monotonicNanos();
            context.setTimer(PrimaryBackupTimer.RETRY, retryNanos);
        }
        Pending added = new Pending(invoke.operationId(), operation);
        pending.put(added.id, added);
        send(context, added);
    }

    private void onAnswer(NodeContext context, int from, Answer answer) {
        if (from == target) {
            lastContactNanos = context.monotonicNanos();
        }
        if (pending.remove(answer.operationId()) != null) {
            context.emit(new ClientEvent.Succeeded(answer.operationId(), answer.outcome()));
        }
    }

    private void onRedirect(NodeContext context, Redirect redirect) {
        if (redirect.view() < view) {
            return;
        }
        int primary = (int) (redirect.view() % replicas);
        // Resend within the same view too: after a timeout, the requests may have gone to a backup, which discards
        // them.
        if (redirect.view() > view || primary != target) {
            view = redirect.view();
            target = primary;
            lastContactNanos = context.monotonicNanos();
            pending.values().forEach(operation -> send(context, operation));
        }
    }

    private void send(NodeContext context, Pending operation) {
        operation.sentNanos = context.monotonicNanos();
        context.send(target, new Request(operation.id, pending.firstKey(), operation.operation));
    }

    /** An operation that awaits its reply. */
    private static final class Pending {
        private final long id;
        private final KeyValueOperation operation;
        private long sentNanos;

        Pending(long id, KeyValueOperation operation) {
            this.id = id;
            this.operation = operation;
        }
    }
}
