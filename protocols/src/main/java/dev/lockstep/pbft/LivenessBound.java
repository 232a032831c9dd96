package dev.lockstep.pbft;

import dev.lockstep.protocol.Synchrony;
import dev.lockstep.protocol.TimeBounds;
import java.time.Duration;

/**
 * A closed-form bound on the latency of a correct client's request once the system is synchronous. It follows the
 * argument of OSDI'99 §4.5.2: because timeouts double, a view with a correct primary eventually lasts long enough.
 *
 * <pre>
 *   2 R + W 2^(f+1) + (f+1) (4 S + h d)
 *
 *   d   maximum delay from sending a message until it has been handled
 *   h   message delays in a view change plus an agreement: 8 with signatures, 13 with MACs
 *   R   client retransmission timeout
 *   S   status interval
 *   V   initial view-change timeout
 *   W   max(V + T, 4 S + 2 h d), where T is the time before the system became synchronous
 * </pre>
 *
 * <p>After R, all correct replicas have the request. Their timeouts are then at most V + T, because the timeouts that
 * preceded a doubled one add up to at most T. The timeouts may still be too short for a view change and an agreement,
 * which take h message delays and two retransmission rounds; the first sufficient timeout is then less than twice that
 * duration. Up to f consecutive primaries may be faulty, and each may use up a timeout twice as long as the previous
 * one. These timeouts add up to less than W 2^(f+1). Each of these views, and the final one with a correct primary,
 * also needs time for retransmission and for lagging replicas to catch up.
 *
 * <p>The second R covers a faulty designated replier, after which the client asks all replicas for the full result.
 *
 * <p>The bound is for one request. Checks add the time to drain a backlog: see {@link dev.lockstep.protocol.SingleRequestBound}.
 *
 * <p>MACs add five message delays (TOCS §4.5): view-change messages are acknowledged to the new primary, and a backup
 * may have to fetch a referenced message from the primary and then ask other replicas to vouch for it.
 */
final class LivenessBound {

    private static final int HOPS = 8;
    private static final int HOPS_WITH_MACS = 13;
    private static final int ROUNDS = 4;
    private static final int SMALL_BATCH_BYTES = 4_096;
    private static final int SHORT_LOG_REQUESTS = 64;
    private static final int FEW_IN_FLIGHT = 16;

    private LivenessBound() {}

    /** Returns whether so few requests fit in the log or in flight that each retransmission stalls a backlog. */
    static boolean drainsSlowly(PbftOptions options) {
        BatchingOptions batching = options.batching();
        long batch = batching.maxBytes() < SMALL_BATCH_BYTES ? 1 : batching.maxRequests();
        return batch * options.log().watermarkDistance() < SHORT_LOG_REQUESTS
                || batch * batching.concurrentBatches() < FEW_IN_FLIGHT;
    }

    static Duration of(PbftOptions options, Quorums quorums, Synchrony synchrony) {
        Duration hop = synchrony.hop();
        Duration status = options.statusInterval();
        boolean signs = options.authentication() == PbftOptions.Authentication.SIGNATURES;
        int hops = signs ? HOPS : HOPS_WITH_MACS;
        Duration agreement = hop.multipliedBy(hops).plus(status.multipliedBy(ROUNDS / 2));
        Duration afterFaults = options.viewChangeTimeout().plus(synchrony.since());
        Duration tooShort = agreement.multipliedBy(2);
        Duration longest = afterFaults.compareTo(tooShort) > 0 ? afterFaults : tooShort;
        int views = quorums.faulty() + 1;
        return TimeBounds.saturated(options.clients()
                .retryTimeout()
                .multipliedBy(2)
                .plus(TimeBounds.doubled(longest, views))
                .plus(status.multipliedBy(ROUNDS).plus(hop.multipliedBy(hops)).multipliedBy(views)));
    }

    /**
     * Returns a bound on the time a replica needs for one step that depends on retransmission. It sends its status to
     * its peers round-robin, and may need two rounds because recent messages are not retransmitted.
     */
    static Duration ofRetransmission(PbftOptions options, Quorums quorums, Synchrony synchrony) {
        return options.statusInterval()
                .multipliedBy(2L * quorums.replicas() + ROUNDS)
                .plus(synchrony.hop().multipliedBy(HOPS_WITH_MACS));
    }
}
