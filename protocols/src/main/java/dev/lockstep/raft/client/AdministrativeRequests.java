package dev.lockstep.raft.client;

import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Administer;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.Failover;
import dev.lockstep.raft.ClientMessage.ActionDone;
import dev.lockstep.raft.ClientMessage.ActionElsewhere;
import dev.lockstep.raft.ClientMessage.ActionRefused;
import dev.lockstep.raft.ClientMessage.ActionReply;
import dev.lockstep.raft.ClientMessage.ActionRequest;
import dev.lockstep.raft.ClientMessage.ActionUnderWay;
import dev.lockstep.raft.RaftAction;
import dev.lockstep.raft.RaftTimer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The client side of administrative requests. Each action is sent and retried independently: actions are rare, and a
 * second action must be able to learn that it was rejected because of the first.
 *
 * <p>The leader replies when it starts an action, and again when the action ends. In between, the client polls it. If
 * the leader is silent for a retry timeout, or not usable by the client's {@link Failover}, the client starts a
 * {@link LeaderSearch}. Actions need no session, because each names a target state and is therefore idempotent.
 * Actions that are pending when the client crashes are lost, and never complete in its history.
 */
final class AdministrativeRequests {

    private final ClientSetup setup;
    private final Failover failover;

    /** The wait before a poll, and then for its reply. Both together take one retry timeout. */
    private final long pollNanos;

    private final List<PendingAction> pendingActions = new ArrayList<>();

    AdministrativeRequests(ClientSetup setup, long pollNanos) {
        this.setup = setup;
        this.pollNanos = pollNanos;
        failover = setup.failover;
    }

    /** Starts an action by sending it to server {@code first}. */
    void begin(NodeContext context, Administer request, int first) {
        if (request.action() instanceof RaftAction action) {
            PendingAction pending =
                    new PendingAction(new ActionRequest(request.requestId(), action), context.monotonicNanos());
            pendingActions.add(pending);
            pending.search.begin(context, first);
            send(context, pending, first, setup.retryNanos);
            pending.trustsTarget = true;
            setTimer(context);
        } else {
            context.emit(new AdministrationEvent.Refused(
                    request.requestId(), "action=" + request.action() + " must be one of Raft"));
        }
    }

    void onReply(NodeContext context, int from, ActionReply reply) {
        failover.onResponse(from);
        PendingAction pending = find(reply.requestId());
        if (pending == null) {
            return;
        }
        switch (reply) {
            case ActionDone _ -> end(context, pending, new AdministrationEvent.Done(reply.requestId()));
            case ActionRefused rejection ->
                end(context, pending, new AdministrationEvent.Refused(reply.requestId(), rejection.reason()));
            case ActionUnderWay _ -> {
                pending.target = from;
                pending.lastProgressNanos = context.monotonicNanos();
                pending.isInProgress = true;
                pending.deadlineNanos = pending.lastProgressNanos + pollNanos;
                pending.trustsTarget = true;
                pending.search.found();
                if (!setup.options.requests().forwarding() && !failover.isUsable(failover.server())) {
                    failover.use(from);
                }
            }
            case ActionElsewhere rejection
            when (from == pending.target || !pending.isInProgress) -> onRedirect(context, pending, rejection);
            case ActionElsewhere _ -> {}
        }
        setTimer(context);
    }

    /** Stops waiting for a server that has exited, or that an operation has found silent. */
    void followFailover(NodeContext context) {
        // runs after every callback, so it allocates no iterator
        for (int i = 0; i < pendingActions.size(); i++) {
            PendingAction pending = pendingActions.get(i);
            if (pending.trustsTarget && !failover.isUsable(pending.target)) {
                probeNext(context, pending);
                setTimer(context);
            }
        }
    }

    /** Retries each overdue action, at the same or the next server, or abandons it. */
    void onTimeout(NodeContext context) {
        long now = context.monotonicNanos();
        for (PendingAction pending : List.copyOf(pendingActions)) {
            if (setup.giveUpNanos > 0 && now - pending.lastProgressNanos >= setup.giveUpNanos) {
                end(
                        context,
                        pending,
                        new AdministrationEvent.Refused(pending.request.requestId(), "no answer in time"));
            } else if (now >= pending.deadlineNanos) {
                retry(context, pending);
            }
        }
        setTimer(context);
    }

    /**
     * Returns whether the next probe must wait. Actions that have had no reply from a leader for a retry timeout share
     * the search interval. Otherwise the backlog from an outage can saturate the servers and prevent them from electing
     * a leader.
     */
    private boolean postponesProbe(PendingAction pending, long nowNanos) {
        if (nowNanos < pending.nextProbeNanos) {
            pending.deadlineNanos = pending.nextProbeNanos;
            return true;
        }
        if (nowNanos - pending.lastProgressNanos > setup.retryNanos) {
            pending.nextProbeNanos = nowNanos + Math.min(setup.retryNanos, pendingActions.size() * setup.searchNanos);
        }
        return false;
    }

    private void retry(NodeContext context, PendingAction pending) {
        if (postponesProbe(pending, context.monotonicNanos())) {
            return;
        }
        if (pending.isInProgress) {
            pending.isInProgress = false;
            send(context, pending, pending.target, pollNanos);
        } else {
            if (pending.trustsTarget) {
                setup.onSilent(pending.target);
            }
            probeNext(context, pending);
        }
    }

    private void probeNext(NodeContext context, PendingAction pending) {
        pending.isInProgress = false;
        pending.trustsTarget = false;
        send(context, pending, pending.search.next(), setup.searchNanos);
    }

    private void onRedirect(NodeContext context, PendingAction pending, ActionElsewhere rejection) {
        pending.isInProgress = false;
        pending.trustsTarget = false;
        long now = context.monotonicNanos();
        if (pending.search.shouldFollow(rejection.term(), rejection.leaderHint(), now)) {
            send(context, pending, rejection.leaderHint(), setup.searchNanos);
        } else {
            pending.deadlineNanos = Math.min(pending.deadlineNanos, now + setup.searchNanos);
        }
    }

    private void send(NodeContext context, PendingAction pending, int server, long timeoutNanos) {
        pending.target = server;
        pending.deadlineNanos = context.monotonicNanos() + timeoutNanos;
        failover.onRequest(server);
        context.send(server, pending.request);
    }

    private void end(NodeContext context, PendingAction pending, AdministrationEvent event) {
        pendingActions.remove(pending);
        context.emit(event);
    }

    private @Nullable PendingAction find(int requestId) {
        for (PendingAction pending : pendingActions) {
            if (pending.request.requestId() == requestId) {
                return pending;
            }
        }
        return null;
    }

    private void setTimer(NodeContext context) {
        long deadline = Long.MAX_VALUE;
        for (PendingAction pending : pendingActions) {
            deadline = Math.min(deadline, pending.deadlineNanos);
            if (setup.giveUpNanos > 0) {
                deadline = Math.min(deadline, pending.lastProgressNanos + setup.giveUpNanos);
            }
        }
        if (deadline < Long.MAX_VALUE) {
            context.setTimer(RaftTimer.ACTION_RETRY, Math.max(0, deadline - context.monotonicNanos()));
        } else {
            context.cancelTimer(RaftTimer.ACTION_RETRY);
        }
    }

    /** An action in progress, and the server that it was last sent to. */
    private final class PendingAction {

        final ActionRequest request;
        final LeaderSearch search = new LeaderSearch(setup.servers(), setup.retryNanos);
        int target;

        /** When the action started, or when the leader last reported it in progress. */
        long lastProgressNanos;

        /** Whether the target reported the action in progress in reply to the last request. */
        boolean isInProgress;

        /** Whether the target is the presumed leader, which gets a whole retry timeout to reply. */
        boolean trustsTarget;

        /** When to retry if no reply arrives. */
        long deadlineNanos;

        /** The earliest time at which the search may probe another server. */
        long nextProbeNanos = Long.MIN_VALUE;

        PendingAction(ActionRequest request, long nowNanos) {
            this.request = request;
            this.lastProgressNanos = nowNanos;
        }
    }
}
