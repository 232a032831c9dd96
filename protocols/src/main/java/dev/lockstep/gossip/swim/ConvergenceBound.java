package dev.lockstep.gossip.swim;

import java.time.Duration;

/**
 * A closed-form bound on the time until all views are accurate, counted from when messages are no longer lost or late
 * and the membership stops changing.
 *
 * <pre>
 *   C + 2 n h T + F S + L T ceil(n / P)
 *
 *   C   reconnect interval
 *   n   number of replicas
 *   T   protocol period
 *   h   maximum local health multiplier; 1 if local health is disabled
 *   S   minimum suspicion timeout for n members
 *   F   ratio of the unconfirmed to the minimum suspicion timeout; 1 without dynamic suspicion,
 *       or if the group is too small to supply the confirmations
 *   L   retransmit limit of an update
 *   P   maximum number of updates per message
 * </pre>
 *
 * <p>After C, the smaller side of a healed partition has reached the other side: each of its members tries up to k dead
 * members, so attempts succeed even if some members are permanently down. Within two probe passes, each member probes
 * every member in its view. Every crash is therefore detected, and a member that probes a peer that considers it dead
 * learns of this and refutes it. The remaining correct suspicions expire after F S. Disseminating the last update takes
 * L periods, or a multiple of that if updates for all members do not fit in one message.
 *
 * <p>An update misses a member with probability {@code n^-(2 lambda - 2)} (SWIM, §4.1). A member that missed it can
 * later adopt the outdated update from a peer, and the bound then applies again from that time. Otherwise it can be
 * exceeded only by two members that consider each other dead while no third member considers either dead.
 */
public final class ConvergenceBound {

    private static final int PASSES = 2;
    /** A ping and its ack. */
    private static final int HOPS = 2;

    private ConvergenceBound() {}

    /**
     * Returns the bound.
     *
     * @param members the group size
     * @param hop the maximum time from sending a message until it has been handled
     * @throws IllegalArgumentException if acks can arrive after the ping timeout, so that members may be suspected
     *     indefinitely
     */
    public static Duration of(SwimOptions options, int members, Duration hop) {
        if (options.pingTimeout().compareTo(hop.multipliedBy(HOPS)) < 0) {
            throw new IllegalArgumentException("pingTimeout=" + options.pingTimeout()
                    + " must be at least twice checks.synchronousHop=" + hop + ", or membership views never converge");
        }
        SwimOptions.Lifeguard lifeguard = options.lifeguard();
        long messagesPerFullUpdate = 1 + (members - 1L) / options.piggybackLimit();
        return options.reconnectInterval()
                .plus(options.period().multipliedBy((long) PASSES * members * lifeguard.maxHealthMultiplier()))
                .plus(Duration.ofNanos((long) (options.suspicionNanos(members) * lifeguard.factor(members))))
                .plus(options.period().multipliedBy(options.transmissions(members) * messagesPerFullUpdate));
    }
}
