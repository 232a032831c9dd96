package dev.lockstep.network;

import dev.lockstep.byzantine.RoundSchedule;
import dev.lockstep.data.BitRate;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.Quantities;
import dev.lockstep.node.Internal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The effect of an active fault on a set of links. */
public sealed interface LinkRule {

    /** Returns the affected links. */
    LinkSet links();

    /** Drops all messages, with the reason {@link dev.lockstep.host.DropReason#PARTITION}. */
    record Block(LinkSet links) implements LinkRule {}

    /**
     * Limits the rate at which each NIC sends on the links.
     *
     * @param endNanos when the rule ends, unless it is removed earlier
     */
    @Internal
    record Limit(LinkSet links, BitRate rate, long endNanos) implements LinkRule {

        /** The longest time for which data still waits after the rule is removed early. */
        public static final Duration RELEASE_DELAY = Duration.ofMillis(100);
    }

    /**
     * Drops or delays selected messages before they enter their link. An in-order link therefore does not retransmit
     * a dropped message, and later messages wait for a delayed one.
     *
     * @param identity keys the rule's random numbers, so that they are independent of those of other rules
     * @param type the message type, as returned by {@link dev.lockstep.node.Message#kindName}; null to select {@link #byRound}
     * @param share the probability that a message of the type is affected
     * @param delay the delay added to each affected message; null to drop the message
     * @param rounds the schedule of a rule without a type
     */
    @Internal
    record Filter(
            LinkSet links,
            long identity,
            @Nullable String type,
            double share,
            @Nullable DurationDistribution delay,
            @Nullable RoundSchedule rounds)
            implements LinkRule {

        /** Creates a rule for the messages of one type. */
        public Filter(LinkSet links, long identity, String type, double share, @Nullable DurationDistribution delay) {
            this(links, identity, type, share, delay, null);
        }

        /** Returns a rule that drops the messages that the schedule's partitions do not deliver. */
        public static Filter byRound(LinkSet links, RoundSchedule rounds) {
            return new Filter(links, 0, null, 1, null, rounds);
        }
    }

    /**
     * Adds impairments to those of the network's configuration. The extra delays of duplicated and reordered messages
     * use the configuration's distributions.
     *
     * @param links the affected links
     * @param identity keys the rule's random numbers, so that they are independent of those of other rules
     * @param delay the delay added to each message
     * @param loss the probability that a message is lost
     * @param duplicate the probability that a message is duplicated
     * @param reorder the probability that a message is delayed so that others can overtake it
     * @param corrupt the probability that a message is corrupted
     */
    record Degradation(
            LinkSet links,
            long identity,
            DurationDistribution delay,
            double loss,
            double duplicate,
            double reorder,
            double corrupt)
            implements LinkRule {

        /** Validates the probabilities. */
        public Degradation {
            Quantities.requireProbability("loss", loss);
            Quantities.requireProbability("duplicate", duplicate);
            Quantities.requireProbability("reorder", reorder);
            Quantities.requireProbability("corrupt", corrupt);
        }
    }
}
