package dev.lockstep.raft;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.node.NodeAssertions.checkNot;

import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.raft.ClientMessage.Answer;
import dev.lockstep.raft.ClientMessage.NotLeader;
import dev.lockstep.raft.ClientMessage.OtherSessionOpen;
import dev.lockstep.raft.ClientMessage.Overloaded;
import dev.lockstep.raft.ClientMessage.SessionOpened;
import dev.lockstep.raft.Role.Leader;
import dev.lockstep.statemachine.Command;
import dev.lockstep.statemachine.ReplicatedMachine;
import dev.lockstep.statemachine.Session;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Handles client requests on a server (§8). A leader proposes them; any other server redirects the client.
 *
 * <p>Requests are deferred during a leadership transfer. An immediate {@code NotLeader} would send clients to a server
 * that is not yet the leader, and then into a fruitless search. Deferred requests are redirected once the new leader is
 * known, or proposed in order if the transfer fails. The queue is bounded by what clients send within an election
 * timeout.
 */
final class ClientRequestHandler {

    private final Server server;
    private final ReplicatedMachine machine;
    private final Replication replication;
    private final LeadershipTransfer transfer;
    private final Deque<DeferredRequest> deferred = new ArrayDeque<>(1);

    ClientRequestHandler(
            Server server, ReplicatedMachine machine, Replication replication, LeadershipTransfer transfer) {
        this.server = server;
        this.machine = machine;
        this.replication = replication;
        this.transfer = transfer;
    }

    /** Serves a request, or defers it during a leadership transfer. */
    void onRequest(NodeContext context, int client, Command command) {
        if (transfer.isInProgress()) {
            deferred.addLast(new DeferredRequest(client, command));
        } else {
            serve(context, client, command);
        }
    }

    /** Serves the deferred requests once no transfer is in progress. Called after each callback. */
    void serveDeferred(NodeContext context) {
        while (!deferred.isEmpty() && !transfer.isInProgress()) {
            DeferredRequest next = deferred.removeFirst();
            serve(context, next.client(), next.command());
        }
    }

    void checkState() {
        check(deferred.isEmpty() || transfer.isInProgress(), "requests are deferred only during a transfer");
    }

    /** Redirects the clients whose entries are still uncommitted, after this leader was removed and stepped down. */
    void onLeaderRemoved(NodeContext context) {
        for (long index = server.commitIndex + 1; index <= server.log.lastIndex(); index++) {
            LogEntry entry = server.log.entryAt(index);
            if (entry.term() == server.term() && entry.command() instanceof Command.Execute execute) {
                redirect(context, execute.client(), execute.sequence());
            } else if (entry.term() == server.term() && entry.command() instanceof Command.OpenSession open) {
                redirect(context, open.client(), 0);
            }
        }
    }

    /** Serves a request. No transfer may be in progress. */
    void serve(NodeContext context, int client, Command command) {
        checkNot(transfer.isInProgress(), "no request is ordered during a leadership transfer");
        if (server.role() instanceof Leader leader) {
            if (respondFromSession(context, client, command)) {
                return;
            }
            int limit = server.options.requests().maxUncommitted();
            if (limit > 0 && command instanceof Command.Execute && leader.proposals.wouldExceed(limit, command)) {
                context.send(client, new Overloaded());
            } else if (leader.proposals.add(command)) {
                replication.propose(context, leader, command);
            }
        } else {
            redirect(context, client, command instanceof Command.Execute execute ? execute.sequence() : 0);
        }
    }

    private void redirect(NodeContext context, int client, long sequence) {
        int hint = Role.leaderKnownTo(server.role(), server.id);
        context.send(client, new NotLeader(server.term(), hint, sequence));
    }

    /**
     * Responds to a duplicate request from the session table, and returns whether it did. Applied entries are
     * committed, so the duplicate need not go through the log.
     */
    boolean respondFromSession(NodeContext context, int client, Command command) {
        if (command instanceof Command.Execute execute) {
            Outcome known = machine.knownOutcome(execute);
            if (known != null) {
                context.send(client, new Answer(execute.session(), execute.sequence(), known));
                return true;
            }
        } else if (command instanceof Command.OpenSession open) {
            Session session = machine.openedBy(open);
            if (session != null) {
                context.send(client, new SessionOpened(open.nonce(), session.id()));
                return true;
            }
            long other = machine.openSession(open.client());
            if (other != open.replaces()) {
                // A deposed leader's view may be stale. The current leader then corrects the client again.
                context.send(client, new OtherSessionOpen(open.nonce(), other));
                return true;
            }
        }
        return false;
    }

    /** A request that is deferred until the transfer ends. */
    private record DeferredRequest(int client, Command command) {}
}
