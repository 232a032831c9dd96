package dev.lockstep.raft;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;

/**
 * An upper bound on the latency of an operation once the system is synchronous. It is exceeded with a probability of at
 * most 10<sup>-9</sup>.
 *
 * <pre>
 *   T + F + E (max + 4 d) + 2 R + Q + S
 *
 *   T     length of the asynchronous period, whose backlog of requests is served first
 *   F     delay of the failure detector, with quiescence
 *   max   maximum election timeout
 *   d     maximum time to deliver and handle a message
 *   R     retry timeout of a client, including backoff
 *   Q     request timeout of a forwarding member
 *   S     time that a throttle takes to admit the preloaded records, which a member of the quorum may lack
 *   E     consecutive failed elections: 30, if each fails with a probability of at most 1/2
 * </pre>
 *
 * <p>An election fails if a second server becomes a candidate before it receives the first one's request. The
 * probability is below 1/2 if the election timeouts span several d, which Raft requires anyway (§5.6, §9.3).
 */
final class LivenessBound {

    private static final int ELECTIONS = 30;
    /** The message delays of an election: one round trip for pre-votes and one for votes. */
    private static final int HOPS = 4;

    private LivenessBound() {}

    static Duration of(RaftOptions options, Cluster cluster, Synchrony synchrony) {
        Duration election = options.electionTimeoutMax().plus(synchrony.hop().multipliedBy(HOPS));
        return synchrony
                .since()
                .plus(options.quiescence().maxDetectionDelay())
                .plus(election.multipliedBy(ELECTIONS))
                .plus(options.retryTimeout().multipliedBy(2))
                .plus(options.requests().maxBackoff().multipliedBy(2))
                .plus(options.requests().timeout())
                .plusNanos(options.snapshots().throttleNanos(Preloading.maxBytes(cluster)));
    }
}
