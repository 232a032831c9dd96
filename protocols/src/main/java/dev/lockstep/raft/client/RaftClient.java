package dev.lockstep.raft.client;

import static dev.lockstep.raft.RaftMessage.NOBODY;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Administer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ConnectionNotice;
import dev.lockstep.protocol.Failover;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.raft.ClientMessage.ActionReply;
import dev.lockstep.raft.ClientMessage.Answer;
import dev.lockstep.raft.ClientMessage.ClientReply;
import dev.lockstep.raft.ClientMessage.ClientRequest;
import dev.lockstep.raft.ClientMessage.NotLeader;
import dev.lockstep.raft.ClientMessage.NotServing;
import dev.lockstep.raft.ClientMessage.OtherSessionOpen;
import dev.lockstep.raft.ClientMessage.Overloaded;
import dev.lockstep.raft.ClientMessage.ReadAnswer;
import dev.lockstep.raft.ClientMessage.ReadRefused;
import dev.lockstep.raft.ClientMessage.ReadRequest;
import dev.lockstep.raft.ClientMessage.RequestAccepted;
import dev.lockstep.raft.ClientMessage.RequestTimedOut;
import dev.lockstep.raft.ClientMessage.SessionExpired;
import dev.lockstep.raft.ClientMessage.SessionOpened;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RaftMessage;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.RaftPurpose;
import dev.lockstep.raft.RaftTimer;
import dev.lockstep.raft.ReadMode;
import dev.lockstep.raft.SessionOptions;
import dev.lockstep.raft.client.PendingOperations.Pending;
import dev.lockstep.statemachine.Command;
import dev.lockstep.statemachine.Command.OpenSession;
import dev.lockstep.statemachine.KeepAlive;
import org.jspecify.annotations.Nullable;

/**
 * A Raft client (§8; dissertation 6.2 to 6.4).
 *
 * <p>The client opens a session when it starts (RegisterClient in the dissertation). The session id is the log index of
 * that entry, so a client that restarts or whose session expires is never confused with its previous incarnation. A
 * restarted client learns from the servers which session it must replace. Operations may overlap. Each carries its
 * sequence number, and the lowest sequence number that has no response yet.
 *
 * <p>Reads that bypass the log need no session, and use a separate {@link ClientChannel}.
 * {@link AdministrativeRequests} handles administrative actions. All three share one {@link Failover}.
 *
 * <p>An idle client repeats its session handshake after {@code retryTimeout}, and then backs off exponentially, with jitter.
 * An operation shortens the wait. Attached clients with operations share the {@code searchInterval}: 10 clients repeat
 * theirs within 500 ms, and none waits longer than a request. With large values, a client searches for the leader with a
 * keep-alive instead of a copy of its write.
 */
public final class RaftClient implements Node {

    private final int id;
    private final int servers;
    private final RaftOptions options;
    private final ReadMode readMode;
    private final ClientChannel commands;
    private final ClientChannel reads;
    private final AdministrativeRequests administration;
    private final SessionOptions sessions;
    private final ClientSetup setup;

    /** The member that this client is attached to, or {@link RaftMessage#NOBODY}. */
    private final int member;

    private long readNonce;
    private long nonce;
    private long session;
    private long replacedSession = OpenSession.NONE;

    /** Whether a command has been invoked since the last keep-alive interval. */
    private boolean hasInvoked;

    /** Whether the client has stopped its keep-alives, so that its session may have expired. */
    private boolean isSessionLapsed;

    public RaftClient(RaftOptions options, Cluster cluster, NodeContext context) {
        this.options = options;
        id = context.id();
        servers = cluster.replicas();
        readMode = options.reads().mode();
        member = options.requests().forwarding() ? homeServer(options, cluster, id, id - servers) : NOBODY;

        setup = ClientSetup.of(options, cluster, Math.max(0, member), context);
        commands = setup.newChannel(context, member, RaftTimer.RETRY, new Commands());
        int home = member == NOBODY && readMode.isAtAnyServer() ? homeServer(options, cluster, id, id) : member;
        reads = setup.newChannel(context, home, RaftTimer.READ_RETRY, new ReadRequests());
        if (home != NOBODY) {
            reads.startWith(home);
        }
        administration = setup.newAdministration();
        sessions = options.sessions();
    }

    /** Returns an endpoint in the client's region, or the nth of all if there is none. */
    private static int homeServer(RaftOptions options, Cluster cluster, int client, int n) {
        return cluster.places()
                .localReplicas()
                .homeOf(client, options::isEndpoint, options.endpoint(n, cluster.replicas()));
    }

    @Override
    public void start(NodeContext context) {
        setup.subscribe(context);
        nonce = context.draw(RaftPurpose.CLIENT_NONCE);
        readNonce = nonce;
        int first = member != NOBODY
                ? member
                : options.endpoint(
                        (int) context.drawBetween(
                                RaftPurpose.FIRST_SERVER,
                                0,
                                servers - options.witnesses().size()),
                        servers);
        setup.failover.use(first);
        commands.startWith(first);
        if (!readMode.isAtAnyServer()) {
            reads.startWith(first);
        }
        commands.open(context);
    }

    @Override
    public void receive(NodeContext context, int from, Message message) {
        switch (message) {
            case Invoke invoke -> onInvoke(context, invoke);
            case Answer answer -> {
                commands.recordResponse(context, from);
                onResponse(context, from, answer);
            }
            case ReadAnswer answer -> onReadResponse(context, from, answer);
            case Administer request -> administration.begin(context, request, commands.target());
            case ActionReply reply -> administration.onReply(context, from, reply);
            case ReadRefused rejection -> {
                reads.recordResponse(context, from);
                reads.onRejected(context, from, rejection.term(), rejection.leaderHint());
            }
            case RequestAccepted accepted -> onAccepted(context, from, accepted);
            case RequestTimedOut timedOut -> {
                if (timedOut.scope() == (timedOut.read() ? readNonce : session)) {
                    (timedOut.read() ? reads : commands).onTimedOut(context, timedOut.number());
                }
            }
            case NotServing rejection -> {
                if (rejection.scope() == (rejection.read() ? readNonce : session)) {
                    (rejection.read() ? reads : commands).onNotServing(context, from, rejection.number());
                }
            }
            case ConnectionNotice notice -> {
                commands.onConnection(context, notice);
                reads.onConnection(context, notice);
            }
            case ClientReply reply -> onSessionReply(context, from, reply);
            default -> {}
        }
        finishCallback(context);
    }

    private void onSessionReply(NodeContext context, int from, ClientReply reply) {
        commands.recordResponse(context, from);
        switch (reply) {
            case NotLeader rejection -> commands.onRejected(context, from, rejection.term(), rejection.leaderHint());
            case SessionOpened opened -> onSessionOpened(context, from, opened);
            case OtherSessionOpen other -> onOtherSessionOpen(context, from, other);
            case SessionExpired expired -> onSessionExpired(context, expired);
            case Overloaded _ -> {} // the request is retried after its timeout
            case Answer _,
                    ReadAnswer _,
                    ReadRefused _,
                    RequestAccepted _,
                    RequestTimedOut _,
                    NotServing _,
                    ActionReply _ -> throw new IllegalStateException(reply + " does not concern the session");
        }
    }

    @Override
    public void timeout(NodeContext context, Timer timer) {
        if (timer == RaftTimer.ACTION_RETRY) {
            administration.onTimeout(context);
        } else if (timer == RaftTimer.KEEP_ALIVE) {
            keepAlive(context);
        } else {
            (timer == RaftTimer.RETRY ? commands : reads).onTimeout(context);
        }
        finishCallback(context);
    }

    private void finishCallback(NodeContext context) {
        commands.followFailover(context);
        reads.followFailover(context);
        administration.followFailover(context);
        commands.checkState();
        reads.checkState();
    }

    private void onInvoke(NodeContext context, Invoke invoke) {
        if (readMode != ReadMode.LOG && invoke.operation().isReadOnly()) {
            context.emit(new RaftEvent.ReadBegun(invoke.operationId()));
            reads.add(context, invoke);
        } else {
            if (isSessionLapsed) {
                replaceSession(context, session);
            }
            hasInvoked = true;
            commands.add(context, invoke);
        }
    }

    private void onResponse(NodeContext context, int from, Answer answer) {
        Pending answered = answer.session() == session ? commands.pendingOperation(answer.sequence()) : null;
        if (answered != null) {
            if (answered.isInvoked()) {
                context.emit(
                        new RaftEvent.Answered(answered.operationId, session, answered.sequence, answer.outcome()));
                context.emit(new ClientEvent.Succeeded(answered.operationId, answer.outcome()));
            }
            commands.onCompleted(context, from, answered, answer.outcome());
        } else if (answer.session() == session) {
            commands.onLateResponse(context, from);
        }
    }

    private void onReadResponse(NodeContext context, int from, ReadAnswer answer) {
        reads.recordResponse(context, from);
        Pending answered = answer.nonce() == readNonce ? reads.pendingOperation(answer.number()) : null;
        if (answered != null) {
            context.emit(new RaftEvent.ReadAnswered(answered.operationId, answer.index()));
            context.emit(new ClientEvent.Succeeded(answered.operationId, answer.outcome()));
            reads.onCompleted(context, from, answered, answer.outcome());
        } else if (answer.nonce() == readNonce) {
            reads.onLateResponse(context, from);
        }
    }

    private void onAccepted(NodeContext context, int from, RequestAccepted accepted) {
        if (accepted.read() || session != 0) {
            ClientChannel channel = accepted.read() ? reads : commands;
            channel.onServerFound(context, from);
            channel.recordResponse(context, from);
        }
    }

    private void onSessionOpened(NodeContext context, int from, SessionOpened opened) {
        if (session == 0 && opened.nonce() == nonce) {
            session = opened.session();
            context.emit(new RaftEvent.SessionStarted(session));
            commands.onServerFound(context, member == NOBODY ? from : member);
            if (sessions.areTimed()) {
                context.setTimer(RaftTimer.KEEP_ALIVE, sessions.tickNanos());
            }
        }
    }

    /**
     * Sends a keep-alive if the client is idle (dissertation 6.3). Otherwise the pending operations and their retries
     * keep the session alive. Keep-alives would wake a quiescent group, so with that option an idle client lets its
     * session lapse, and replaces it before its next command.
     */
    private void keepAlive(NodeContext context) {
        if (session != 0 && options.quiescence().enabled()) {
            isSessionLapsed = !hasInvoked && commands.isIdle();
            hasInvoked = false;
            if (!isSessionLapsed) {
                context.setTimer(RaftTimer.KEEP_ALIVE, sessions.tickNanos());
            }
        } else if (session != 0) {
            if (commands.isIdle()) {
                commands.add(context, new Invoke(PendingOperations.INTERNAL_ID, KeepAlive.INSTANCE));
            }
            context.setTimer(RaftTimer.KEEP_ALIVE, sessions.tickNanos());
        }
    }

    /** Retries the handshake, naming the client's open session as the one to replace. */
    private void onOtherSessionOpen(NodeContext context, int from, OtherSessionOpen other) {
        if (session == 0 && other.nonce() == nonce && other.open() != replacedSession) {
            replacedSession = other.open();
            commands.startWith(member == NOBODY ? from : member);
            commands.open(context);
        }
    }

    /** Opens a new session. The outcome of the operations already sent is unknown (dissertation 6.3). */
    private void onSessionExpired(NodeContext context, SessionExpired expired) {
        if (expired.session() == session) {
            replaceSession(context, OpenSession.NONE);
        }
    }

    private void replaceSession(NodeContext context, long replaced) {
        session = 0;
        replacedSession = replaced;
        isSessionLapsed = false;
        nonce = context.draw(RaftPurpose.CLIENT_NONCE);
        commands.reopen(context, "session expired");
    }

    /** Builds requests for commands, which go through the log within a session. */
    private final class Commands implements ClientChannel.RequestFactory {

        @Override
        public @Nullable RaftMessage handshake() {
            return session == 0 ? new ClientRequest(new OpenSession(id, nonce, replacedSession)) : null;
        }

        @Override
        public RaftMessage request(Pending operation, long firstUnanswered) {
            return new ClientRequest(
                    new Command.Execute(id, session, operation.sequence, firstUnanswered, operation.operation));
        }
    }

    /** Builds requests for reads, which need neither a session nor the log. */
    private final class ReadRequests implements ClientChannel.RequestFactory {

        @Override
        public @Nullable RaftMessage handshake() {
            return null;
        }

        @Override
        public RaftMessage request(Pending operation, long firstUnanswered) {
            return new ReadRequest(readNonce, operation.sequence, operation.operation);
        }
    }
}
