package org.example.microraft;

import dev.lockstep.hosting.Services;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.replication.ClientMessage;
import dev.lockstep.replication.ClientMessage.Answer;
import dev.lockstep.replication.ClientMessage.Order;
import dev.lockstep.replication.ClientMessage.OrderRefused;
import dev.lockstep.replication.ClientMessage.Refusal;
import dev.lockstep.replication.ClientMessage.Request;
import dev.lockstep.replication.GroupAction;
import io.microraft.MembershipChangeMode;
import io.microraft.Ordered;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftNodeStatus;
import io.microraft.exception.CannotReplicateException;
import io.microraft.exception.LaggingCommitIndexException;
import io.microraft.exception.NotLeaderException;
import io.microraft.exception.RaftException;
import io.microraft.report.RaftGroupMembers;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Passes client requests and administrative actions to the Raft node, and sends the replies. */
final class RequestHandler {

    private static final int DEDUPLICATION_WINDOW = 1_000;
    private static final long MAX_ATTEMPTS = 1_000;

    private final Services services;
    private final MicroRaftOptions options;
    private final RaftNode raft;
    private final Endpoint self;
    /** The most recent attempts, by which messages that the network duplicated are dropped. */
    private final TreeSet<Long> recentAttempts = new TreeSet<>();

    RequestHandler(Services services, MicroRaftOptions options, RaftNode raft, Endpoint self) {
        this.services = services;
        this.options = options;
        this.raft = raft;
        this.self = self;
    }

    void receive(int from, Message message) {
        if (message instanceof Request request) {
            if (recentAttempts.add(request.operationId() * MAX_ATTEMPTS + request.attempt() % MAX_ATTEMPTS)) {
                onRequest(from, request);
            }
            if (recentAttempts.size() > DEDUPLICATION_WINDOW) {
                recentAttempts.pollFirst();
            }
        } else if (message instanceof Order order) {
            onOrder(from, order);
        }
    }

    private void onRequest(int client, Request request) {
        CompletableFuture<Ordered<Outcome>> result = request.operation() instanceof Get
                ? Query.submit(raft, request.operation(), options.reads())
                : raft.replicate(new Command.Write(
                        client, request.operationId(), request.firstUnanswered(), request.operation()));
        var _ = result.whenComplete((ordered, failure) -> services.send(
                client,
                failure == null
                        ? new Answer(request.operationId(), ordered.getResult())
                        : refusal(request, cause(failure))));
    }

    private static Refusal refusal(Request request, Throwable failure) {
        boolean hadNoEffect = failure instanceof NotLeaderException
                || failure instanceof CannotReplicateException
                || failure instanceof LaggingCommitIndexException
                || request.operation() instanceof Get;
        return new Refusal(
                request.operationId(),
                request.attempt(),
                leader(failure),
                !hadNoEffect,
                failure.getClass().getSimpleName());
    }

    private void onOrder(int administrator, Order order) {
        GroupAction action = order.action();
        Endpoint endpoint = member(action.server());
        CompletableFuture<?> result = switch (action) {
            case GroupAction.TransferLeadership _ -> raft.transferLeadership(endpoint);
            case GroupAction.RemoveServer _ -> change(endpoint, MembershipChangeMode.REMOVE_MEMBER);
            case GroupAction.AddLearner _ -> change(endpoint, MembershipChangeMode.ADD_LEARNER);
            default -> change(endpoint, MembershipChangeMode.ADD_OR_PROMOTE_TO_FOLLOWER);
        };
        var _ = result.whenComplete((_, failure) -> services.send(
                administrator,
                failure == null || isInEffect(action, endpoint) ? order.done() : refusal(order, cause(failure))));
    }

    /**
     * Returns whether the action is already in effect, for example because the reply to an earlier attempt was lost.
     */
    private boolean isInEffect(GroupAction action, Endpoint endpoint) {
        if (!self.equals(raft.getTerm().getLeaderEndpoint())) {
            return false;
        }
        RaftGroupMembers members = raft.getCommittedMembers();
        if (action instanceof GroupAction.AddServer) {
            return members.getVotingMembers().contains(endpoint);
        }
        return action instanceof GroupAction.RemoveServer
                && !members.getMembers().contains(endpoint);
    }

    private CompletableFuture<?> change(RaftEndpoint endpoint, MembershipChangeMode mode) {
        return raft.changeMembership(endpoint, mode, raft.getCommittedMembers().getLogIndex());
    }

    /**
     * Returns the endpoint of a server in this node's latest configuration, or a new endpoint if it is not a member.
     * The new incarnation number is unique: it derives from the log index of the committed configuration, and only one
     * change can succeed against that index.
     */
    private Endpoint member(int server) {
        for (RaftEndpoint member : raft.getEffectiveMembers().getMembers()) {
            if (((Endpoint) member).node() == server) {
                return (Endpoint) member;
            }
        }
        return new Endpoint(server, (int) raft.getCommittedMembers().getLogIndex() + 1);
    }

    private OrderRefused refusal(Order order, Throwable failure) {
        boolean isFinal = !(failure instanceof NotLeaderException
                || failure instanceof CannotReplicateException
                || RaftNodeStatus.isTerminal(raft.getStatus()));
        String message = failure.getMessage();
        return new OrderRefused(
                order.requestId(),
                leader(failure),
                isFinal,
                failure.getClass().getSimpleName() + (message == null ? "" : ": " + message));
    }

    private static int leader(Throwable failure) {
        return failure instanceof RaftException exception && exception.getLeader() instanceof Endpoint leader
                ? leader.node()
                : ClientMessage.NOBODY;
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
