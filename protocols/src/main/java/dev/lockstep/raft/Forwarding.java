package dev.lockstep.raft;

import static dev.lockstep.raft.RaftMessage.NOBODY;

import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Shutdown;
import dev.lockstep.raft.ClientMessage.ClientRequest;
import dev.lockstep.raft.ClientMessage.NotServing;
import dev.lockstep.raft.ClientMessage.ReadRequest;
import dev.lockstep.raft.ClientMessage.ReadinessCheck;
import dev.lockstep.raft.ClientMessage.RequestAccepted;
import dev.lockstep.raft.RaftMessage.NotMember;
import dev.lockstep.raft.RaftMessage.Proposal;
import dev.lockstep.raft.ServerMessage.AppendEntries;
import dev.lockstep.raft.ServerMessage.Heartbeat;
import dev.lockstep.raft.ServerMessage.ReadIndex;
import dev.lockstep.raft.ServerMessage.ReadIndexRequest;
import dev.lockstep.raft.ServerMessage.RequestPreVote;
import dev.lockstep.raft.ServerMessage.RequestVote;
import dev.lockstep.statemachine.Command;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Serves the clients that are attached to this member ({@link RequestOptions#forwarding}). Modeled on etcd's server.
 *
 * <p>A write waits until the member knows a leader, and is then forwarded once. If that leader is dead or is
 * transferring its leadership, the write is lost and times out. Otherwise {@link LogApplier} responds when this member
 * applies it.
 */
final class Forwarding {

    private final Server server;
    private final ClientRequestHandler handler;
    private final LeadershipTransfer transfer;
    private final Reads reads;
    private final OpenRequests open;
    private final ReadIndexLoop readLoop;
    private final Deque<Queued> queued = new ArrayDeque<>();

    /** A removed member is not sent the entry that removes it, so it learns of its removal from its peers. */
    private boolean isRemoved;

    /** A member that is stopping gracefully takes no new requests from clients that would not resend them. */
    private boolean isStopping;

    Forwarding(
            Server server, ClientRequestHandler handler, LeadershipTransfer transfer, Reads reads, OpenRequests open) {
        this.server = server;
        this.handler = handler;
        this.transfer = transfer;
        this.reads = reads;
        this.open = open;
        this.readLoop = new ReadIndexLoop(server, reads, open);
    }

    static OpenRequests.Id idOf(Command.Execute write) {
        return new OpenRequests.Id(write.client(), false, write.session(), write.sequence());
    }

    /** Intercepts a message before it is dispatched, and returns whether it was consumed. */
    boolean receive(NodeContext context, int from, Message message) {
        trackMembership(context, from, message);
        isStopping |= message instanceof Shutdown && server.options.requests().atMostOnce();
        // A non-member does not respond, so that its clients fail over. Clients that never resend need a rejection.
        boolean serves = !isRemoved
                && !isStopping
                && !server.isWitness
                && server.configuration().isMember(server.id);
        switch (message) {
            case ClientRequest request -> {
                if (serves) {
                    onCommand(context, from, request.command());
                } else if (request.command() instanceof Command.Execute write) {
                    reject(context, from, new NotServing(false, write.session(), write.sequence()));
                }
            }
            case ReadRequest request -> {
                if (!serves) {
                    reject(context, from, new NotServing(true, request.nonce(), request.number()));
                } else if (!reads.serveLocally(context, from, request)) {
                    readLoop.onRequest(context, from, request);
                }
            }
            case ReadinessCheck check -> {
                if (serves && Role.leaderKnownTo(server.role(), server.id) != NOBODY) {
                    context.send(from, new RequestAccepted(check.read()));
                }
            }
            case Proposal proposal -> onProposal(context, proposal);
            case ReadIndex response -> readLoop.onReadIndex(response);
            default -> {
                return false;
            }
        }
        return true;
    }

    void onTimeout(NodeContext context, RaftTimer timer) {
        if (timer == RaftTimer.REQUEST) {
            open.onTimeout(context);
        } else {
            readLoop.onTimeout();
        }
    }

    /** Forwards queued writes, drops expired ones, and advances the read loop. Called after each callback. */
    void advance(NodeContext context, long lastApplied) {
        while (!queued.isEmpty()) {
            boolean isExpired = context.monotonicNanos() - queued.getFirst().sinceNanos()
                    >= server.options.requests().timeout().toNanos();
            if (!isExpired && !forward(context, queued.getFirst().write())) {
                break;
            }
            queued.removeFirst();
        }
        readLoop.advance(context, lastApplied);
    }

    private void reject(NodeContext context, int client, NotServing rejection) {
        if (server.options.requests().atMostOnce()) {
            context.send(client, rejection);
        }
    }

    private void onCommand(NodeContext context, int client, Command command) {
        if (!(command instanceof Command.Execute write)) {
            // Best effort: the client retries a session request until the leader responds.
            forward(context, command);
        } else if (handler.respondFromSession(context, client, write)) {
            open.close(idOf(write));
        } else if (open.open(context, idOf(write))) {
            queued.add(new Queued(write, context.monotonicNanos()));
            QueueLimits.onWriteOpened(context, server, open.writes());
        }
    }

    private void onProposal(NodeContext context, Proposal proposal) {
        if (server.role() instanceof Role.Leader) {
            forward(context, proposal.command());
        } else if (proposal.term() < server.term() && proposal.command() instanceof Command.Execute write) {
            // Each hop is in a higher term, so a proposal cannot loop.
            queued.add(new Queued(write, context.monotonicNanos()));
        }
    }

    /** Passes a command to the leader. Returns false if no leader can accept it now. */
    private boolean forward(NodeContext context, Command command) {
        int leader = Role.leaderKnownTo(server.role(), server.id);
        if (leader == NOBODY || (leader == server.id && transfer.isInProgress())) {
            return false;
        }
        if (leader != server.id) {
            context.send(leader, new Proposal(server.term(), command));
        } else if (command instanceof Command.Execute write) {
            handler.serve(context, write.client(), write);
        } else if (command instanceof Command.OpenSession session) {
            handler.serve(context, session.client(), session);
        }
        return true;
    }

    private void trackMembership(NodeContext context, int from, Message message) {
        if (message instanceof AppendEntries || message instanceof Heartbeat || server.role() instanceof Role.Leader) {
            isRemoved = false;
        } else if (message instanceof NotMember) {
            isRemoved = true;
        }
        boolean needsMembership = message instanceof Proposal
                || message instanceof ReadIndexRequest
                || message instanceof RequestVote
                || message instanceof RequestPreVote;
        if (needsMembership && !server.configuration().isMember(from)) {
            context.send(from, new NotMember());
        }
    }

    private record Queued(Command.Execute write, long sinceNanos) {}
}
