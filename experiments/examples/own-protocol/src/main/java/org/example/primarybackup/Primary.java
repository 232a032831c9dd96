package org.example.primarybackup;

import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.TreeMap;
import org.example.primarybackup.PrimaryBackupEvent.BecamePrimary;
import org.example.primarybackup.PrimaryBackupMessage.Answer;
import org.example.primarybackup.PrimaryBackupMessage.Confirm;
import org.example.primarybackup.PrimaryBackupMessage.Copy;
import org.example.primarybackup.PrimaryBackupMessage.Heartbeat;
import org.example.primarybackup.PrimaryBackupMessage.Join;
import org.example.primarybackup.PrimaryBackupMessage.Redirect;
import org.example.primarybackup.PrimaryBackupMessage.Request;
import org.example.primarybackup.PrimaryBackupMessage.Update;

/**
 * The primary role: orders writes, replicates them and replies to clients.
 *
 * <p>A reply is held until every live backup has acknowledged all writes that it depends on, so any successor has those
 * writes. If messages always outlived their sender, sending the updates would suffice (the simple protocol of Budhiraja
 * et al. 1993). Waiting also covers updates that have not left the primary's machine when it crashes.
 */
final class Primary implements Role {

    private final Replica replica;
    private final int initialBackups;
    private final TreeMap<Integer, BackupProgress> backups = new TreeMap<>();
    private final Deque<HeldReply> held = new ArrayDeque<>();

    /**
     * Creates a primary whose backups are its successors in the ring.
     *
     * @param initialBackups the number of successors that are presumed live until they time out
     */
    Primary(Replica replica, int initialBackups) {
        this.replica = replica;
        this.initialBackups = initialBackups;
    }

    @Override
    public void enter(NodeContext context) {
        context.emit(new BecamePrimary(replica.view(), replica.table().sequence()));
        Cluster cluster = replica.cluster();
        for (int rank = 1; rank <= initialBackups; rank++) {
            backups.put((replica.id() + rank) % cluster.replicas(), new BackupProgress(context));
        }
        // View 0 needs no announcement: all tables are empty, and clients start with its primary.
        if (replica.view() > 0) {
            backups.keySet().forEach(backup -> sendCopy(context, backup, Copy.UNASKED));
            for (int client = cluster.replicas(); client < cluster.size(); client++) {
                context.send(client, new Redirect(replica.view()));
            }
        }
        sendHeartbeats(context);
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        switch (message) {
            case Request request -> onRequest(context, from, request);
            case Confirm confirm when confirm.view() == replica.view() -> onConfirm(context, from, confirm);
            case Join join -> {
                // Wait for this backup from now on, and discard the acknowledgements of its previous incarnation.
                backups.put(from, new BackupProgress(context));
                sendCopy(context, from, join.ticket());
            }
            default -> {}
        }
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        long timeoutNanos = replica.options().failoverTimeout().toNanos();
        long now = context.monotonicNanos();
        backups.values().removeIf(progress -> now - progress.lastAckNanos > timeoutNanos);
        release(context);
        sendHeartbeats(context);
    }

    private void onRequest(NodeContext context, int client, Request request) {
        Table table = replica.table();
        if (request.operation() instanceof KeyValueOperation.Get get) {
            hold(context, client, new Answer(request.operationId(), table.read(get)));
        } else if (!table.isEvicted(client, request.operationId())) {
            Outcome outcome = table.outcome(client, request.operationId());
            if (outcome == null) {
                outcome = write(context, client, request);
            }
            hold(context, client, new Answer(request.operationId(), outcome));
        }
    }

    private Outcome write(NodeContext context, int client, Request request) {
        Outcome outcome = replica.apply(context, client, request);
        Update update = new Update(replica.view(), replica.table().sequence(), client, request);
        for (int backup : backups.keySet()) {
            context.send(backup, update);
        }
        return outcome;
    }

    /** Records an acknowledgement. A backup that had timed out is readmitted if it is fully caught up. */
    private void onConfirm(NodeContext context, int from, Confirm confirm) {
        if (confirm.sequence() == replica.table().sequence()) {
            backups.putIfAbsent(from, new BackupProgress(context));
        }
        BackupProgress progress = backups.get(from);
        if (progress != null) {
            progress.lastAckNanos = context.monotonicNanos();
            progress.confirmed = Math.max(progress.confirmed, confirm.sequence());
            release(context);
        }
    }

    private void sendCopy(NodeContext context, int backup, long ticket) {
        context.send(backup, new Copy(replica.view(), ticket, replica.table().copy()));
    }

    private void sendHeartbeats(NodeContext context) {
        Heartbeat heartbeat = new Heartbeat(replica.view(), replica.table().sequence());
        for (int peer = 0; peer < replica.cluster().replicas(); peer++) {
            if (peer != replica.id()) {
                context.send(peer, heartbeat);
            }
        }
        context.setTimer(PrimaryBackupTimer.HEARTBEAT, replica.options().heartbeatInterval());
    }

    private void hold(NodeContext context, int client, Answer answer) {
        held.add(new HeldReply(replica.table().sequence(), client, answer));
        release(context);
    }

    /** Sends the held replies whose writes all live backups have acknowledged. */
    private void release(NodeContext context) {
        long confirmed = replica.table().sequence();
        for (BackupProgress progress : backups.values()) {
            confirmed = Math.min(confirmed, progress.confirmed);
        }
        while (!held.isEmpty() && held.element().sequence <= confirmed) {
            HeldReply next = held.remove();
            context.emit(new PrimaryBackupEvent.Answered(next.sequence));
            context.send(next.client, next.answer);
        }
    }

    /** A reply that is held until the backups have acknowledged the first {@code sequence} writes. */
    private record HeldReply(long sequence, int client, Answer answer) {}

    /** The replication progress of a backup that is presumed live. */
    private static final class BackupProgress {

        /** The highest acknowledged sequence number, or -1 until the backup has acknowledged even an empty table. */
        private long confirmed = -1;

        private long lastAckNanos;

        BackupProgress(NodeContext context) {
            lastAckNanos = context.monotonicNanos();
        }
    }
}
