package org.example.primarybackup;

import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import org.example.primarybackup.PrimaryBackupMessage.Confirm;
import org.example.primarybackup.PrimaryBackupMessage.Heartbeat;
import org.example.primarybackup.PrimaryBackupMessage.Redirect;
import org.example.primarybackup.PrimaryBackupMessage.Request;
import org.example.primarybackup.PrimaryBackupMessage.Update;

/** The backup role: applies the primary's updates in order, and takes over when its failover timer expires. */
final class Backup implements Role {

    private final Replica replica;

    Backup(Replica replica) {
        this.replica = replica;
    }

    @Override
    public void enter(NodeContext context) {
        resetFailoverTimer(context);
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        switch (message) {
            case Request _ -> context.send(from, new Redirect(replica.view()));
            case Update update when update.view() == replica.view() -> onUpdate(context, from, update);
            case Heartbeat heartbeat when heartbeat.view() == replica.view() -> onHeartbeat(context, from, heartbeat);
            default -> {}
        }
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        replica.takeOver(context);
    }

    private void onUpdate(NodeContext context, int primary, Update update) {
        long expected = replica.table().sequence() + 1;
        if (update.sequence() > expected) {
            replica.join(context);
            return;
        }
        if (update.sequence() == expected) {
            replica.apply(context, update.client(), update.write());
        }
        confirm(context, primary);
    }

    private void onHeartbeat(NodeContext context, int primary, Heartbeat heartbeat) {
        if (heartbeat.sequence() > replica.table().sequence()) {
            replica.join(context);
        } else {
            confirm(context, primary);
        }
    }

    private void confirm(NodeContext context, int primary) {
        resetFailoverTimer(context);
        context.send(primary, new Confirm(replica.view(), replica.table().sequence()));
    }

    /**
     * Restarts the failover timer. Each backup waits one timeout longer than its predecessor, so they take over in
     * order.
     */
    private void resetFailoverTimer(NodeContext context) {
        context.setTimer(
                PrimaryBackupTimer.FAILOVER,
                replica.options().failoverTimeout().multipliedBy(replica.successionRank()));
    }
}
