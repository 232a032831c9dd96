package dev.lockstep.raft;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.node.NodeAssertions.checkNot;

import dev.lockstep.node.NodeContext;
import dev.lockstep.raft.ClientMessage.ActionRequest;
import dev.lockstep.raft.RaftAction.TransferLeadership;
import dev.lockstep.raft.Role.Leader;

/**
 * Handles administrative requests on a server. A leader dispatches each action to the component that implements it; any
 * other server redirects the client. The component reports the outcome to {@link AdminWaiters}, immediately or later.
 */
final class AdminRequestHandler {

    private final Server server;
    private final AdminWaiters waiters;
    private final LeadershipTransfer transfer;
    private final Membership membership;

    AdminRequestHandler(Server server, AdminWaiters waiters, LeadershipTransfer transfer, Membership membership) {
        this.server = server;
        this.waiters = waiters;
        this.transfer = transfer;
        this.membership = membership;
    }

    void onRequest(NodeContext context, int client, ActionRequest request) {
        if (waiters.resendCachedReply(context, client, request)) {
            return;
        }
        if (!(server.role() instanceof Leader leader)) {
            waiters.redirect(context, client, request);
            return;
        }
        RaftAction action = request.action();
        boolean isInProgress = waiters.isAwaited(action);
        waiters.add(client, request);
        if (!isInProgress) {
            begin(context, leader, action);
        }
        waiters.reportInProgress(context, client, request);
    }

    void checkState() {
        if (waiters.hasAny() && server.role() instanceof Leader) {
            check(transfer.isInProgress() || membership.isChanging(), "a client waits only for an action in progress");
        }
    }

    private void begin(NodeContext context, Leader leader, RaftAction action) {
        if (action instanceof TransferLeadership transferAction) {
            transfer.begin(context, leader, transferAction);
        } else if (transfer.isInProgress()) {
            waiters.reject(context, action, transfer.description() + " is under way");
        } else {
            checkNot(transfer.isInProgress(), "no membership change begins during a transfer");
            membership.begin(context, leader, action);
        }
    }
}
