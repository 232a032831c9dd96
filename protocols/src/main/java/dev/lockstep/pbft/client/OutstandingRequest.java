package dev.lockstep.pbft.client;

import static dev.lockstep.node.NodeAssertions.checkNot;

import dev.lockstep.pbft.ClientMessage;
import dev.lockstep.pbft.ClientMessage.Reply;
import dev.lockstep.pbft.Votes;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.random.Mix;
import dev.lockstep.statemachine.OutcomeDigest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outstanding request of one lane, and the replies received for it. Like a client in the paper, a lane has at most
 * one outstanding request.
 */
final class OutstandingRequest {

    /** The cap on exponential backoff, in retry timeouts between retransmissions. */
    private static final int MAX_BACKOFF_TIMEOUTS = 64;

    static final int NONE = -1;

    final int number;
    final ReplyAudit audit = new ReplyAudit();
    long timestamp;
    boolean readOnly;
    long invokedNanos;
    /** The replica designated to send the full result, or {@link ClientMessage.Request#ALL}. */
    int replier;
    /** The number of replicas that have replied. */
    int replies;

    /** The positions of this request's transmissions among all of its client; see {@link RetryPolicy}. */
    long firstTransmission;

    long lastTransmission;

    /** Identifies the running retry timeout. */
    long timeoutId;

    /** When the first copy with this timestamp was sent. */
    long firstSentNanos;

    /** When the client's window admitted this request, and how many others were then in flight. */
    long admittedNanos;

    int othersInFlight;

    /** When a quorum had replied, if the request {@linkplain #lacksOnlyResult lacks only its result}. */
    long quorumNanos;

    /** A replica that sent the digest on which enough replies agree and can be asked for the result, or {@link #NONE}. */
    int substitute;

    /** Whether the substitute has become the replier. */
    boolean hasSubstituted;

    /** Whether the request has been sent more than once, or to an earlier primary. */
    boolean isRepeated;

    /** Whether a signed copy went to all replicas, which then pass it on to each new primary. */
    boolean isEscalated;

    /** Whether a retransmission is due but was not sent. */
    boolean isDeferred;

    /** The number of retry timeouts that have elapsed for this request. */
    private int timeouts;

    /**
     * Whether a quorum replied without producing a result, because the designated replier is faulty or the replies span
     * a view change.
     */
    private boolean quorumWithoutResult;

    private @Nullable Invoke invoke;
    /** The non-tentative replies, by result digest. */
    private final Votes committed;
    /** All replies, by result digest and view. */
    private final Votes all;
    /**
     * The full results received. There are several only if a replica is faulty or rolled back a tentative execution.
     */
    private final List<Outcome> outcomes = new ArrayList<>(1);

    OutstandingRequest(int number, int replicas) {
        this.number = number;
        committed = new Votes(replicas);
        all = new Votes(replicas);
    }

    /** Starts an operation on this lane, which must be idle. */
    void begin(Invoke next, long sinceNanos, long newTimestamp, boolean isRead) {
        checkNot(isBusy(), "a lane has one operation in flight");
        invoke = next;
        invokedNanos = sinceNanos;
        readOnly = isRead;
        renew(newTimestamp);
    }

    /** Reissues a read-only request as a regular, ordered request. */
    void beginOrdered(long newTimestamp) {
        readOnly = false;
        renew(newTimestamp);
    }

    /** Marks the lane as idle. */
    void end() {
        audit.clear();
        invoke = null;
        timeoutId++;
    }

    boolean isBusy() {
        return invoke != null;
    }

    /** Returns the ID of the operation in flight. */
    long operationId() {
        return inFlight().operationId();
    }

    /** Returns the operation in flight. */
    Operation operation() {
        return inFlight().operation();
    }

    /** Counts a reply to the outstanding request. */
    void addReply(Reply reply) {
        if (!reply.tentative()) {
            committed.add(reply.replica(), reply.resultDigest());
        }
        if (all.add(reply.replica(), vote(reply))) {
            replies++;
        }
        Outcome outcome = reply.outcome();
        if (outcome != null && fullResult(reply.resultDigest()) == null) {
            outcomes.add(outcome);
        }
    }

    /** Returns whether the given replica has replied. */
    boolean hasReply(int replica) {
        return all.has(replica);
    }

    /**
     * Returns the result if enough replies match the given one and at least one carried the full result, or null
     * otherwise. Tentative replies match only within a view, because a batch is certain to commit only if a quorum
     * prepared it in the same view (thesis §5.1.2).
     */
    @Nullable
    Outcome result(Reply reply, int committedNeeded, int allNeeded) {
        // A committed result is final, so one correct replica among the matching replies proves it. That takes f + 1
        // replies, or more if reads bypass ordering. A tentative result can be rolled back by a view change, and a
        // read-only result is not ordered at all, so those need a quorum.
        long digest = reply.resultDigest();
        boolean enough =
                all.count(vote(reply)) >= allNeeded || (!readOnly && committed.count(digest) >= committedNeeded);
        Outcome result = enough ? fullResult(digest) : null;
        quorumWithoutResult |= result == null && (enough || replies >= allNeeded);
        if (enough && result == null && reply.replica() != replier) {
            substitute = reply.replica();
        }
        return result;
    }

    /**
     * Records a retry timeout, and returns whether to retransmit. Retransmissions back off exponentially. If a quorum
     * has replied without producing a result, the replicas have it cached, so the request is retransmitted after every
     * timeout.
     */
    boolean onTimeout() {
        timeouts++;
        return isDeferred
                || quorumWithoutResult
                || Integer.bitCount(timeouts) == 1
                || timeouts % MAX_BACKOFF_TIMEOUTS == 0;
    }

    /** Returns whether the request has executed, but its result is missing. */
    boolean lacksOnlyResult() {
        return quorumWithoutResult;
    }

    /** Discards the tentative replies, because replicas may have rolled back and may now send a different result. */
    void clearTentative() {
        all.clear();
        replies = 0;
    }

    /**
     * Returns the key on which replies must match: the result digest and, unless the request is read-only, the view.
     */
    private long vote(Reply reply) {
        return readOnly ? reply.resultDigest() : Mix.mix(reply.resultDigest(), reply.view());
    }

    private void renew(long newTimestamp) {
        timestamp = newTimestamp;
        timeouts = 0;
        substitute = NONE;
        hasSubstituted = false;
        isRepeated = false;
        isEscalated = false;
        isDeferred = false;
        quorumWithoutResult = false;
        committed.clear();
        all.clear();
        outcomes.clear();
        replies = 0;
        checkNot(committed.reaches(1) || all.reaches(1), "a new request has no replies");
    }

    private @Nullable Outcome fullResult(long digest) {
        for (Outcome outcome : outcomes) {
            if (OutcomeDigest.of(outcome) == digest) {
                return outcome;
            }
        }
        return null;
    }

    private Invoke inFlight() {
        Invoke current = invoke;
        if (current == null) {
            throw new IllegalStateException("lane " + number + " has no operation in flight");
        }
        return current;
    }
}
