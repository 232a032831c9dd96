package dev.lockstep.raft;

import dev.lockstep.protocol.Synchrony;
import java.time.Duration;

/**
 * How long an operation may take once the system is synchronous, but for a chance of one in a thousand million.
 *
 * <pre>
 *   T + E (max + 4 d) + 2 R + Q
 *
 *   T     time before the system was synchronous: what clients asked for meanwhile goes first
 *   max   longest election timeout
 *   d     longest time from sending a message to having handled it
 *   R     time until a client asks again, including its backoff
 *   Q     request timeout of a member that forwards
 *   E     elections that may fail in a row: 30, if each fails with a chance of a half at most
 * </pre>
 *
 * <p>An election fails if another server begins one before it hears of the first. That is rarer than a half where timeouts
 * are spread over several d, which they must be for Raft to work at all (§5.6, §9.3).
 */
final class LivenessBound {

    private static final int ELECTIONS = 30;
    /** Pre-votes and votes, with their answers. */
    private static final int HOPS = 4;

    private LivenessBound() {}

    static Duration of(RaftOptions options, Synchrony synchrony) {
        Duration election = options.electionTimeoutMax().plus(synchrony.hop().multipliedBy(HOPS));
        return synchrony
                .since()
                .plus(election.multipliedBy(ELECTIONS))
                .plus(options.retryTimeout().multipliedBy(2))
                .plus(options.requests().maxBackoff().multipliedBy(2))
                .plus(options.requests().timeout());
    }
}
