package dev.lockstep.gossip.swim;

import static dev.lockstep.protocol.OptionChecks.requireAtLeast;
import static dev.lockstep.protocol.OptionChecks.requireNotNegative;
import static dev.lockstep.protocol.OptionChecks.requirePositive;

import java.time.Duration;

/**
 * Mechanisms that HashiCorp's memberlist and Serf add to SWIM.
 *
 * @param retransmitMultiplier if positive, each member transmits an update {@code retransmitMultiplier * ceil(log10(n + 1))}
 *     times, and {@link SwimOptions#lambda} is not used
 * @param pushPullInterval how often a member exchanges its full state with a random other one; zero means never. It is
 *     multiplied by 2 above 32 members, by 3 above 64, and so on
 * @param pushPullTimeout how long a member retransmits before it abandons such an exchange
 * @param tcpFallback whether a member also pings over TCP when it starts its indirect probes
 * @param memberlistAwareness whether local health works as in memberlist instead of the Lifeguard paper. It then extends only
 *     the deadline of an unanswered probe, and a failed probe costs only the helpers' missing nacks
 * @param userEvents broadcasts of clients' writes
 */
public record SwimExtensions(
        int retransmitMultiplier,
        Duration pushPullInterval,
        Duration pushPullTimeout,
        boolean tcpFallback,
        boolean memberlistAwareness,
        UserEvents userEvents) {

    /** All off. The limits are those of memberlist and Serf on a LAN. */
    public static final SwimExtensions NONE = new SwimExtensions(
            0, Duration.ZERO, Duration.ofSeconds(10), false, false, new UserEvents(false, 512, 512, 1400));

    private static final int MAX_RETRANSMIT_MULTIPLIER = 1_000_000;
    private static final int UNSCALED_MEMBERS = 32;

    /** Checks the values. */
    public SwimExtensions {
        if (retransmitMultiplier < 0 || retransmitMultiplier > MAX_RETRANSMIT_MULTIPLIER) {
            throw new IllegalArgumentException("retransmitMultiplier=" + retransmitMultiplier
                    + " must be between 0 and " + MAX_RETRANSMIT_MULTIPLIER);
        }
        requireNotNegative("pushPullInterval", pushPullInterval);
        requirePositive("pushPullTimeout", pushPullTimeout);
    }

    /** The transmissions of an update in a group of this size, if the multiplier is set. */
    int transmissions(int members) {
        // ceil(log10(n + 1)) is the number of decimal digits of n
        return retransmitMultiplier * Integer.toString(members).length();
    }

    /** The time between a member's push-pull exchanges in a group of this size. */
    long pushPullNanos(int members) {
        int factor = 1;
        for (long size = UNSCALED_MEMBERS; size < members; size *= 2) {
            factor++;
        }
        return pushPullInterval.toNanos() * factor;
    }

    /**
     * Serf's user events.
     *
     * @param enabled whether a client's write is broadcast to all members; otherwise it fails
     * @param buffer for how many Lamport times a member remembers events, for deduplication and push-pull. It drops older ones
     * @param maxBytes a larger write fails
     * @param packetBytes events are added to a message until it has this size
     */
    public record UserEvents(boolean enabled, int buffer, int maxBytes, int packetBytes) {

        /** Checks the values. */
        public UserEvents {
            requireAtLeast("buffer", buffer, 1);
            requireAtLeast("maxBytes", maxBytes, 1);
            requireAtLeast("packetBytes", packetBytes, 1);
        }
    }
}
