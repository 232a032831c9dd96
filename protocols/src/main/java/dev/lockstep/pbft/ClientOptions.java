package dev.lockstep.pbft;

import static dev.lockstep.protocol.OptionChecks.requireAtLeast;
import static dev.lockstep.protocol.OptionChecks.requirePositive;

import dev.lockstep.protocol.AtEdges;
import dev.lockstep.protocol.AtEdges.Guarantees;
import java.time.Duration;

/**
 * Configuration of PBFT clients (OSDI'99 §4.1).
 *
 * @param lanes the maximum number of outstanding requests per client node; further operations queue. Each lane acts as
 *     one client of the paper. At least 1; 1000 by default
 * @param retryTimeout how long a lane waits for a result before it retransmits the request to all replicas. Must be
 *     positive; 2 s by default
 * @param replyQuorum the number of matching replies required. The default, 0, selects the smallest safe number: f + 1,
 *     or more with {@code optimizations.readOnly}. With fewer replies, faulty replicas can fabricate results
 * @param giveUpAfter the time after which a client abandons an operation, checked at each retry. The default, zero,
 *     means never
 */
public record ClientOptions(
        int lanes,
        Duration retryTimeout,
        @AtEdges(Guarantees.NONE) int replyQuorum,
        Duration giveUpAfter) {

    /** The defaults, under which clients behave as in the paper. */
    public static final ClientOptions DEFAULTS = new ClientOptions(
            // enough for 1,000 operations per second during a one-second outage
            1000,
            // several times the five message delays of a request between distant regions
            Duration.ofMillis(2000),
            // f + 1
            0,
            // never give up, so that every operation ends with a known outcome
            Duration.ZERO);

    /**
     * Validates the options.
     *
     * @throws IllegalArgumentException if {@code lanes} or {@code retryTimeout} is not positive, or another value is
     *     negative
     */
    public ClientOptions {
        requireAtLeast("clients.lanes", lanes, 1);
        requirePositive("clients.retryTimeout", retryTimeout);
        requireAtLeast("clients.replyQuorum", replyQuorum, 0);
        if (giveUpAfter.isNegative()) {
            throw new IllegalArgumentException("clients.giveUpAfter=" + giveUpAfter + " must not be negative");
        }
    }

    /** Returns a copy with the given number of required matching replies. */
    public ClientOptions withReplyQuorum(int replies) {
        return new ClientOptions(lanes, retryTimeout, replies, giveUpAfter);
    }

    /** Returns a copy with the given retransmission timeout. */
    public ClientOptions withRetryTimeout(Duration timeout) {
        return new ClientOptions(lanes, timeout, replyQuorum, giveUpAfter);
    }
}
