package dev.lockstep.pbft;

import static dev.lockstep.node.NodeAssertions.checkNot;

import dev.lockstep.pbft.ClientMessage.Reply;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.random.Mix;
import dev.lockstep.statemachine.OutcomeDigest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The request that one lane has under way, with the replies to it. Each lane is a client of the paper: it waits for one
 * request at a time.
 */
final class OutstandingRequest {

    /** Who waits for long asks again at least after so many timeouts. */
    private static final int MOST_TIMEOUTS = 64;

    final int number;
    long timestamp;
    boolean readOnly;
    long invokedNanos;
    /** The replica that was asked for the whole result, or {@link ClientMessage.Request#ALL}. */
    int replier;
    /** How many replicas replied. */
    int replies;

    /** How many timeouts the request has lasted. */
    private int timeouts;

    /**
     * Whether a quorum has replied and there is no result: the one replica that was to send it whole is faulty, or a view change
     * came between the replies.
     */
    private boolean unsettled;

    private @Nullable Invoke invoke;
    /** Replies that say the operation is committed. */
    private final Votes committed;
    /** All replies, with the views that they are of. */
    private final Votes all;
    /** The results that came whole; more than one only if replicas are faulty, or took back what was tentative. */
    private final List<Outcome> outcomes = new ArrayList<>(1);

    OutstandingRequest(int number, int replicas) {
        this.number = number;
        committed = new Votes(replicas);
        all = new Votes(replicas);
    }

    /** Takes up an operation. */
    void begin(Invoke next, long sinceNanos, long newTimestamp, boolean isRead) {
        checkNot(isBusy(), "a lane has one operation in flight");
        invoke = next;
        invokedNanos = sinceNanos;
        readOnly = isRead;
        renew(newTimestamp);
    }

    /** Lets the operation, which was a read, be ordered. */
    void beginOrdered(long newTimestamp) {
        readOnly = false;
        renew(newTimestamp);
    }

    /** The operation is over. */
    void end() {
        invoke = null;
    }

    boolean isBusy() {
        return invoke != null;
    }

    /** Number of the operation under way. */
    long operationId() {
        return underWay().operationId();
    }

    /** The operation under way. */
    Operation operation() {
        return underWay().operation();
    }

    /** Counts a reply to the request under way. */
    void note(Reply reply) {
        if (!reply.tentative()) {
            committed.add(reply.replica(), reply.resultDigest());
        }
        if (all.add(reply.replica(), vote(reply))) {
            replies++;
        }
        Outcome outcome = reply.outcome();
        if (outcome != null && whole(reply.resultDigest()) == null) {
            outcomes.add(outcome);
        }
    }

    /** Whether this replica replied. */
    boolean hasReply(int replica) {
        return all.has(replica);
    }

    /**
     * The result of this reply if enough replicas gave it and one of them whole, or null. A batch that is only prepared is sure to
     * be committed if a quorum prepared it in one view: tentative replies of several views do not add up (thesis §5.1.2).
     */
    @Nullable
    Outcome result(Reply reply, int committedNeeded, int allNeeded) {
        long digest = reply.resultDigest();
        boolean enough =
                all.count(vote(reply)) >= allNeeded || (!readOnly && committed.count(digest) >= committedNeeded);
        Outcome result = enough ? whole(digest) : null;
        unsettled |= result == null && (enough || replies >= allNeeded);
        return result;
    }

    /** Whose word it is for the result of this reply. */
    PbftEvent.Believed believed(Reply reply) {
        return new PbftEvent.Believed(
                number, timestamp, !readOnly, committed.voters(reply.resultDigest()), all.voters(vote(reply)));
    }

    /**
     * A timeout has passed. Returns whether it is time to ask again: after one, and then whenever the time has doubled. But if a
     * quorum has replied and there is no result, the replicas know it by now: they are asked after each timeout.
     */
    boolean timeoutPassed() {
        timeouts++;
        return unsettled || Integer.bitCount(timeouts) == 1 || timeouts % MOST_TIMEOUTS == 0;
    }

    /** What was tentative may have been taken back: replicas may say something else now. */
    void forgetTentative() {
        all.clear();
        replies = 0;
    }

    /** What a reply says, and in which view; reads at once rest on no view. */
    private long vote(Reply reply) {
        return readOnly ? reply.resultDigest() : Mix.mix(reply.resultDigest(), reply.view());
    }

    private void renew(long newTimestamp) {
        timestamp = newTimestamp;
        timeouts = 0;
        unsettled = false;
        committed.clear();
        all.clear();
        outcomes.clear();
        replies = 0;
    }

    private @Nullable Outcome whole(long digest) {
        for (Outcome outcome : outcomes) {
            if (OutcomeDigest.of(outcome) == digest) {
                return outcome;
            }
        }
        return null;
    }

    private Invoke underWay() {
        Invoke current = invoke;
        if (current == null) {
            throw new IllegalStateException("lane " + number + " has no operation in flight");
        }
        return current;
    }
}
