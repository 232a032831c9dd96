package dev.lockstep.gossip.swim;

import static dev.lockstep.protocol.OptionChecks.requireAtLeast;
import static dev.lockstep.protocol.OptionChecks.requireNotNegative;
import static dev.lockstep.protocol.OptionChecks.requirePositive;

import dev.lockstep.node.Internal;
import java.time.Duration;

/**
 * Mechanisms that HashiCorp's memberlist and Serf add to SWIM.
 *
 * @param retransmitMultiplier if positive, each member transmits an update {@code retransmitMultiplier * ceil(log10(n +
 *     1))} times, and {@code lambda} is ignored
 * @param pushPullInterval how often a member exchanges its full state with a random peer; zero disables push-pull. The
 *     interval is multiplied by 2 above 32 members, by 3 above 64, and so on
 * @param pushPullTimeout how long a member retransmits before it abandons a push-pull exchange
 * @param tcpFallback whether a member also pings over TCP when it starts its indirect probes
 * @param memberlistAwareness whether local health follows memberlist instead of the Lifeguard paper. If so, it extends
 *     only the deadline of an unacknowledged probe, and a failed probe raises the score only by the number of missing
 *     nacks
 * @param userEvents options for broadcasting client writes
 * @param memberBytes the size of each known member in a state sync; zero counts only the changes to the initial
 *     membership
 */
public record SwimExtensions(
        int retransmitMultiplier,
        Duration pushPullInterval,
        Duration pushPullTimeout,
        boolean tcpFallback,
        boolean memberlistAwareness,
        UserEvents userEvents,
        int memberBytes) {

    /** All extensions disabled. The limits are the LAN defaults of memberlist and Serf. */
    public static final SwimExtensions NONE = new SwimExtensions(
            0, Duration.ZERO, Duration.ofSeconds(10), false, false, new UserEvents(false, 512, 512, 1400), 0);

    private static final int MAX_RETRANSMIT_MULTIPLIER = 1_000_000;
    private static final int UNSCALED_MEMBERS = 32;

    /**
     * Validates the values.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    @Internal
    public SwimExtensions {
        if (retransmitMultiplier < 0 || retransmitMultiplier > MAX_RETRANSMIT_MULTIPLIER) {
            throw new IllegalArgumentException("retransmitMultiplier=" + retransmitMultiplier
                    + " must be between 0 and " + MAX_RETRANSMIT_MULTIPLIER);
        }
        requireNotNegative("pushPullInterval", pushPullInterval);
        requirePositive("pushPullTimeout", pushPullTimeout);
        requireAtLeast("memberBytes", memberBytes, 0);
    }

    /** Returns the retransmit limit in a group of this size. Applies only if the multiplier is positive. */
    int transmissions(int members) {
        // ceil(log10(n + 1)) is the number of decimal digits of n
        return retransmitMultiplier * Integer.toString(members).length();
    }

    /** Returns the time between a member's push-pull exchanges in a group of this size. */
    long pushPullNanos(int members) {
        int factor = 1;
        for (long size = UNSCALED_MEMBERS; size < members; size *= 2) {
            factor++;
        }
        return pushPullInterval.toNanos() * factor;
    }

    /**
     * Options for Serf's user events.
     *
     * @param enabled whether client writes are broadcast to all members; if not, they fail. A write succeeds once a
     *     member accepts it, and other replicas reject it. Reads fail
     * @param buffer the number of Lamport times for which a member retains events, for deduplication and push-pull;
     *     older events are dropped, and push-pull cannot repair them
     * @param maxBytes the maximum size of a write; larger writes fail
     * @param packetBytes the size up to which a message is filled with events
     */
    public record UserEvents(boolean enabled, int buffer, int maxBytes, int packetBytes) {

        /**
         * Validates the values.
         *
         * @throws IllegalArgumentException if a size is less than 1
         */
        public UserEvents {
            requireAtLeast("buffer", buffer, 1);
            requireAtLeast("maxBytes", maxBytes, 1);
            requireAtLeast("packetBytes", packetBytes, 1);
        }
    }
}
