package dev.lockstep.raft;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.node.NodeAssertions.checkAtMost;
import static dev.lockstep.node.NodeAssertions.checkEqual;
import static dev.lockstep.node.NodeAssertions.checkNot;
import static dev.lockstep.raft.RaftMessage.NOBODY;
import static dev.lockstep.raft.RaftMessage.NO_ROUND;

import dev.lockstep.byzantine.ForwardingContext;
import dev.lockstep.node.ForwardingStorage;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Storage;
import dev.lockstep.node.Timer;
import dev.lockstep.raft.Role.Candidate;
import dev.lockstep.raft.Role.Follower;
import dev.lockstep.raft.Role.Leader;
import dev.lockstep.raft.Role.PreCandidate;
import dev.lockstep.raft.ServerMessage.AppendEntries;
import dev.lockstep.raft.ServerMessage.Appended;
import dev.lockstep.raft.ServerMessage.InstallSnapshot;
import dev.lockstep.raft.ServerMessage.PreVote;
import dev.lockstep.raft.ServerMessage.Rejected;
import dev.lockstep.raft.ServerMessage.RequestPreVote;
import dev.lockstep.raft.ServerMessage.RequestVote;
import dev.lockstep.raft.ServerMessage.TimeoutNow;
import dev.lockstep.raft.ServerMessage.Vote;
import org.jspecify.annotations.Nullable;

/**
 * Compares the messages, timers and writes of one rare step with the rules of Figure 2. The rare steps are a start, the
 * timeouts and messages of elections, snapshot chunks, and messages of another term. A missing sync or timer would
 * otherwise show only if a crash followed at once. The rules are local, so they hold under any fault.
 */
final class StepAudit extends ForwardingContext {

    private final Server server;
    private final int from;

    /** The message or timer that causes the step, or null for a start. */
    private final @Nullable Object cause;

    // The state before the step.
    private final Role role;
    private final long term;
    private final int votedFor;
    private final boolean mayCampaign;
    private long digest;

    /** The last index of a log that has the entry at which an arriving snapshot ends; otherwise 0. */
    private long retainedIndex;

    // The effects of the step.
    private int timersSet;
    private int votersAsked;
    private boolean isGranted;
    private boolean hasRejected;
    private boolean needsForce;
    private @Nullable TermAndVote forced;

    private StepAudit(NodeContext host, Server server, int from, @Nullable Object cause) {
        use(host);
        this.server = server;
        this.from = from;
        this.cause = cause;
        role = server.role();
        term = server.term();
        votedFor = server.persistent.votedFor();
        mayCampaign = server.mayCampaign();
    }

    /** Returns the context for the start. */
    static NodeContext ofStart(NodeContext context, Server server, boolean isNew) {
        StepAudit audit = new StepAudit(context, server, NOBODY, null);
        audit.needsForce = !isNew;
        return audit;
    }

    /** Returns the context in which to handle a timeout. */
    static NodeContext ofTimeout(NodeContext context, Server server, Timer timer) {
        boolean isRare = timer == RaftTimer.ELECTION || timer == RaftTimer.QUORUM;
        return isRare ? new StepAudit(context, server, NOBODY, timer) : context;
    }

    /** Returns the context in which to handle a message of a term. */
    static NodeContext ofMessage(NodeContext context, Server server, int from, ServerMessage message, long term) {
        boolean isFrequent = term == server.term() && (message instanceof AppendEntries || message instanceof Appended);
        return isFrequent ? context : ofOtherMessage(context, server, from, message);
    }

    private static NodeContext ofOtherMessage(NodeContext context, Server server, int from, ServerMessage message) {
        boolean isRare = message.term() != server.term()
                || message instanceof RequestVote
                || message instanceof RequestPreVote
                || (message instanceof Vote vote && vote.granted())
                || (message instanceof PreVote preVote && preVote.granted())
                || message instanceof TimeoutNow
                || message instanceof InstallSnapshot;
        if (!isRare) {
            return context;
        }
        StepAudit audit = new StepAudit(context, server, from, message);
        audit.digest = audit.isStale() ? audit.digest() : 0;
        RaftLog log = server.log;
        if (message instanceof InstallSnapshot chunk
                && chunk.lastIndex() >= log.baseIndex()
                && chunk.lastIndex() <= log.lastIndex()
                && log.termAt(chunk.lastIndex()) == chunk.lastTerm()) {
            audit.retainedIndex = log.lastIndex();
        }
        return audit;
    }

    /** Ends the step that was handled in this context. */
    static void finish(NodeContext context) {
        if (context instanceof StepAudit audit) {
            audit.checkDurability();
            audit.checkTimers();
            audit.checkRole();
            audit.checkMessageRules();
        }
    }

    @Override
    public void send(int to, Message message) {
        if (message instanceof RequestVote request) {
            checkRequest(to, request.lastLogIndex(), request.lastLogTerm());
            check(request.disruptive() == (cause instanceof TimeoutNow), "only a transfer overrides stickiness");
        } else if (message instanceof RequestPreVote request) {
            checkRequest(to, request.lastLogIndex(), request.lastLogTerm());
        } else if (message instanceof Vote vote && cause instanceof RequestVote request) {
            boolean isFree = request.term() > term
                    || (request.term() == term && (votedFor == NOBODY || votedFor == request.candidate()));
            isGranted = vote.granted();
            checkResponse(isGranted, isFree, request.lastLogIndex(), request.lastLogTerm());
            check(!isGranted || server.persistent.votedFor() == request.candidate(), "a granted vote is recorded");
        } else if (message instanceof PreVote vote && cause instanceof RequestPreVote request) {
            checkResponse(vote.granted(), request.term() >= term, request.lastLogIndex(), request.lastLogTerm());
        } else if (isStale()) {
            // The sender may since have been elected in the current term, and would count the response.
            checkNot(
                    message instanceof Appended || (message instanceof Rejected reply && reply.round() != NO_ROUND),
                    "a message of an earlier term is not acknowledged");
            hasRejected |= to == from && message instanceof Rejected reply && reply.term() == term;
        }
        host().send(to, message);
    }

    @Override
    public void setTimer(Timer timer, long delayNanos) {
        timersSet |= 1 << ((RaftTimer) timer).ordinal();
        host().setTimer(timer, delayNanos);
    }

    @Override
    public Storage storage() {
        return new AuditedStorage();
    }

    private void checkRequest(int to, long lastIndex, long lastTerm) {
        check(
                lastIndex == server.log.lastIndex() && lastTerm == server.log.lastTerm(),
                "a candidate describes the end of its log");
        votersAsked += server.isVoter(to) ? 1 : 0;
    }

    private void checkResponse(boolean granted, boolean isFree, long lastIndex, long lastTerm) {
        RaftLog log = server.log;
        boolean isBehind = lastTerm == log.lastTerm() ? lastIndex < log.lastIndex() : lastTerm < log.lastTerm();
        check(granted == (isFree && !isBehind), "a vote or pre-vote depends only on the term, the vote and the logs");
    }

    private void checkDurability() {
        boolean hasChanged = server.term() != term || server.persistent.votedFor() != votedFor;
        if (hasChanged && server.options.persistence() == Persistence.SERIAL) {
            check(server.log.isSyncingTerm() && isCurrent(TermAndVote.recover(host())), "a new term or vote is synced");
        } else if (hasChanged || needsForce) {
            check(forced != null && (!hasChanged || isCurrent(forced)), "a new or recovered term or vote is synced");
        }
    }

    private boolean isCurrent(TermAndVote stored) {
        return stored.term() == server.term() && stored.votedFor() == server.persistent.votedFor();
    }

    private void checkTimers() {
        boolean isDeposed = role instanceof Leader && server.role() != role;
        if (server.role() instanceof Leader) {
            check(server.role() == role || hasSet(RaftTimer.HEARTBEAT), "a new leader schedules its heartbeats");
            boolean isCheckDue = server.role() != role || cause == RaftTimer.QUORUM;
            boolean checksQuorum = server.options.elections().checkQuorum();
            check(!isCheckDue || !checksQuorum || hasSet(RaftTimer.QUORUM), "a leader schedules its next quorum check");
        } else if (cause == null || cause == RaftTimer.ELECTION || isDeposed || isGranted) {
            check(hasSet(RaftTimer.ELECTION) || !mayCampaign, "a start, timeout, step-down or vote sets the timer");
        } else if (isStale() || cause instanceof RequestVote || cause instanceof RequestPreVote) {
            // §5.2: otherwise a server that cannot win could keep all others from campaigning.
            check(
                    !hasSet(RaftTimer.ELECTION) || (server.term() != term && server.options.tickTimers()),
                    "only the current leader or a granted vote postpones an election");
        }
    }

    private boolean hasSet(RaftTimer timer) {
        return (timersSet & (1 << timer.ordinal())) != 0;
    }

    private void checkRole() {
        Role next = server.role();
        if (isStale()) {
            check(next == role && digest() == digest, "a message of an earlier term changes nothing");
        } else if (next != role && (next instanceof Candidate || next instanceof PreCandidate)) {
            int others = 0;
            for (int other = 0; other < server.servers; other++) {
                others += other != server.id && server.isVoter(other) ? 1 : 0;
            }
            checkEqual(votersAsked, others, "a candidate asks every other voter");
        }
    }

    /** A later message usually makes up for a breach of these rules (Figures 2 and 13). */
    private void checkMessageRules() {
        if (cause instanceof ServerMessage message) {
            checkAtMost(message.term(), server.term(), "a request or response of a later term makes a server enter it");
        }
        if (isStale() && (cause instanceof AppendEntries || cause instanceof InstallSnapshot)) {
            check(hasRejected, "a deposed leader is sent the current term");
        }
        checkAtMost(retainedIndex, server.log.lastIndex(), "a snapshot removes no entry that follows it");
    }

    /** Returns whether the cause is a message of an earlier term. A pre-vote counts for the term that it names. */
    private boolean isStale() {
        return cause instanceof ServerMessage message && message.term() < term && !(message instanceof PreVote);
    }

    /** Hashes the state that the sender could influence. */
    private long digest() {
        long hash = fold(server.term(), server.persistent.votedFor(), server.commitIndex);
        hash = fold(hash, server.log.lastIndex(), server.log.lastTerm());
        if (role instanceof Follower follower) {
            return fold(fold(hash, follower.verifiedIndex, follower.round), follower.lastContactNanos, 0);
        } else if (role instanceof Leader leader && leader.sendsTo(from)) {
            Progress progress = leader.progress[from];
            hash = fold(hash, leader.matchIndexes.of(from), leader.confirmations.done());
            hash = fold(hash, progress.nextIndex(), progress.awaitsHeartbeatResponse() ? 1 : 0);
            return fold(hash, leader.recentActive.get(from) ? 1 : 0, leader.reads.size());
        }
        return role instanceof Candidate candidate ? fold(hash, candidate.votes.cardinality(), 0) : hash;
    }

    private static long fold(long hash, long first, long second) {
        return (hash * 1_000_003 + first) * 1_000_003 + second;
    }

    /** Reads back what a crash would leave. A crash keeps a prefix of the writes, so their order matters. */
    private final class AuditedStorage extends ForwardingStorage {

        @Override
        protected Storage delegate() {
            return host().storage();
        }

        @Override
        public void force() {
            delegate().force();
            forced = TermAndVote.recover(host());
        }

        @Override
        public void discardBefore(long position) {
            Snapshot stored = Compaction.recover(delegate());
            checkAtMost(position, stored == null ? 0 : stored.lastIndex(), "a snapshot is written before its log goes");
            delegate().discardBefore(position);
        }
    }
}
