package dev.lockstep.gossip.swim;

import static dev.lockstep.protocol.OptionChecks.requireAtLeast;
import static dev.lockstep.protocol.OptionChecks.requireNotNegative;
import static dev.lockstep.protocol.OptionChecks.requirePositive;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;

/**
 * How members watch each other. {@link #DEFAULTS} has a reason for each value.
 *
 * @param period of the protocol: each member probes one other in it (§3.1); above zero
 * @param pingTimeout how long a member waits for the answer to a ping before it asks others to ping; above zero, below the
 *     period
 * @param k how many others it asks (§3.1), or all others where there are fewer; at least 1
 * @param lambda news is passed on {@code lambda * ln n} times by each member that hears it (§4.1); above 0
 * @param piggybackLimit most pieces of news in one message; at least 1
 * @param suspicion whether a member that does not answer is suspected before it is declared dead (§4.2)
 * @param suspicionMultiplier how long it is suspected: so many times {@code log10 n} periods, one period at least; above 0
 * @param lifeguard Lifeguard's extensions
 * @param reconnectInterval how often members try those again that they take for dead, so that views converge after a
 *     partition: in each interval all members together try about as many as there are, but none more than {@code k};
 *     zero means never
 * @param initialMembers so many replicas, from the first on, are members when the run begins and know each other; 0 means
 *     all. The others are outside until a {@code join} of the scenario's administration
 * @param gossip messages that carry nothing but news
 * @param extensions mechanisms of memberlist and Serf
 */
public record SwimOptions(
        Duration period,
        Duration pingTimeout,
        int k,
        double lambda,
        int piggybackLimit,
        boolean suspicion,
        double suspicionMultiplier,
        Lifeguard lifeguard,
        Duration reconnectInterval,
        int initialMembers,
        Gossip gossip,
        SwimExtensions extensions) {

    /** The options of a scenario that names none. */
    public static final SwimOptions DEFAULTS = new SwimOptions(
            // as memberlist has it for a local network
            Duration.ofSeconds(1),
            // several round trips, and leaves time for the indirect ones
            Duration.ofMillis(500),
            // memberlist; with 1 % of loss a healthy member fails a probe once in a million
            3,
            // §5 uses 3; leaves out n^-4 of the members in the mean
            3,
            // some 600 bytes, less than one datagram
            50,
            true,
            // memberlist for a local network
            4,
            Lifeguard.ALL,
            // short beside the time that operators need, long beside a round trip
            Duration.ofSeconds(10),
            0);

    /** Who probes and who is probed can neither help with the probe nor confirm what comes of it. */
    private static final int NEITHER_SIDE = 2;

    /** Checks each value by itself. */
    @Internal
    public SwimOptions {
        requirePositive("period", period);
        requirePositive("pingTimeout", pingTimeout);
        if (pingTimeout.compareTo(period) >= 0) {
            throw new IllegalArgumentException("pingTimeout=" + pingTimeout + " must be below period=" + period
                    + ", to leave time for indirect probes");
        }
        requireAtLeast("k", k, 1);
        requireFactor("lambda", lambda);
        requireAtLeast("piggybackLimit", piggybackLimit, 1);
        requireFactor("suspicionMultiplier", suspicionMultiplier);
        requireNotNegative("reconnectInterval", reconnectInterval);
        requireAtLeast("initialMembers", initialMembers, 0);
        if (!suspicion && (lifeguard.dynamicSuspicion() || lifeguard.buddies())) {
            throw new IllegalArgumentException(
                    "suspicion=false must not be combined with lifeguard.dynamicSuspicion or lifeguard.buddies,"
                            + " which require suspicion");
        }
    }

    /** Options with which news travels on probes only, as in the SWIM paper. */
    public SwimOptions(
            Duration period,
            Duration pingTimeout,
            int k,
            double lambda,
            int piggybackLimit,
            boolean suspicion,
            double suspicionMultiplier,
            Lifeguard lifeguard,
            Duration reconnectInterval,
            int initialMembers) {
        this(
                period,
                pingTimeout,
                k,
                lambda,
                piggybackLimit,
                suspicion,
                suspicionMultiplier,
                lifeguard,
                reconnectInterval,
                initialMembers,
                Gossip.NONE);
    }

    /** Options without {@link SwimExtensions}. */
    public SwimOptions(
            Duration period,
            Duration pingTimeout,
            int k,
            double lambda,
            int piggybackLimit,
            boolean suspicion,
            double suspicionMultiplier,
            Lifeguard lifeguard,
            Duration reconnectInterval,
            int initialMembers,
            Gossip gossip) {
        this(
                period,
                pingTimeout,
                k,
                lambda,
                piggybackLimit,
                suspicion,
                suspicionMultiplier,
                lifeguard,
                reconnectInterval,
                initialMembers,
                gossip,
                SwimExtensions.NONE);
    }

    /** These options with other mechanisms of memberlist and Serf. */
    public SwimOptions withExtensions(SwimExtensions newExtensions) {
        return new SwimOptions(
                period,
                pingTimeout,
                k,
                lambda,
                piggybackLimit,
                suspicion,
                suspicionMultiplier,
                lifeguard,
                reconnectInterval,
                initialMembers,
                gossip,
                newExtensions);
    }

    /** These options with other gossip. */
    public SwimOptions withGossip(Gossip newGossip) {
        return new SwimOptions(
                period,
                pingTimeout,
                k,
                lambda,
                piggybackLimit,
                suspicion,
                suspicionMultiplier,
                lifeguard,
                reconnectInterval,
                initialMembers,
                newGossip,
                extensions);
    }

    /** These options with other extensions. */
    public SwimOptions withLifeguard(Lifeguard newLifeguard) {
        return new SwimOptions(
                period,
                pingTimeout,
                k,
                lambda,
                piggybackLimit,
                suspicion,
                suspicionMultiplier,
                newLifeguard,
                reconnectInterval,
                initialMembers,
                gossip,
                extensions);
    }

    /** These options with other attempts to reach those that are taken for dead. */
    public SwimOptions withReconnectInterval(Duration newInterval) {
        return new SwimOptions(
                period,
                pingTimeout,
                k,
                lambda,
                piggybackLimit,
                suspicion,
                suspicionMultiplier,
                lifeguard,
                newInterval,
                initialMembers,
                gossip,
                extensions);
    }

    /** These options with another membership at the beginning. */
    public SwimOptions withInitialMembers(int newInitialMembers) {
        return new SwimOptions(
                period,
                pingTimeout,
                k,
                lambda,
                piggybackLimit,
                suspicion,
                suspicionMultiplier,
                lifeguard,
                reconnectInterval,
                newInitialMembers,
                gossip,
                extensions);
    }

    /** These options with suspicion of another length, or none at all and then without what is about suspects. */
    public SwimOptions withSuspicion(boolean newSuspicion, double newMultiplier) {
        Lifeguard fitting = newSuspicion
                ? lifeguard
                : new Lifeguard(lifeguard.localHealth(), false, false, lifeguard.maxHealth(), lifeguard.maxFactor(), 1);
        return new SwimOptions(
                period,
                pingTimeout,
                k,
                lambda,
                piggybackLimit,
                newSuspicion,
                newMultiplier,
                fitting,
                reconnectInterval,
                initialMembers,
                gossip,
                extensions);
    }

    /** Checks how these options fit the nodes. */
    void validate(Cluster cluster) {
        if (initialMembers > cluster.replicas()) {
            throw new IllegalArgumentException("initialMembers=" + initialMembers
                    + " must be at most the number of replicas, " + cluster.replicas());
        }
    }

    /** Number of members at the beginning. */
    int membersAtFirst(Cluster cluster) {
        return initialMembers == 0 ? cluster.replicas() : initialMembers;
    }

    /** How often a piece of news is passed on in a group of this size (§4.1). */
    int transmissions(int members) {
        if (extensions.retransmitMultiplier() > 0) {
            return extensions.transmissions(members);
        }
        return Math.max(1, (int) Math.ceil(lambda * StrictMath.log(members + 1)));
    }

    /** How many others a member can ask at most, in a group of this size. */
    public int helpers(int members) {
        return Math.max(0, Math.min(k, members - NEITHER_SIDE));
    }

    /** An upper bound on the true time that a probe takes: in the worst local health, on a clock that runs at half speed. */
    long longestProbeNanos() {
        return 2 * period.toNanos() * lifeguard.longestStretch();
    }

    /** How long a member is suspected at least, in nanoseconds. */
    long suspicionNanos(int members) {
        return (long) (suspicionMultiplier * Math.max(1, StrictMath.log10(Math.max(1, members))) * period.toNanos());
    }

    private static void requireFactor(String name, double value) {
        if (!(value > 0 && value <= 1e6)) {
            throw new IllegalArgumentException(name + "=" + value + " must be above 0 and at most 1e6");
        }
    }

    /**
     * The extensions of the Lifeguard paper, each by itself.
     *
     * @param localHealth a member that is late itself (probes fail, helpers do not report back, it must refute) takes more
     *     time for its probes, up to {@code maxHealth + 1} times as much
     * @param dynamicSuspicion a suspicion begins with {@code maxFactor} times its length and shrinks with each further
     *     member that suspects, down to its plain length at {@code confirmations}. Where fewer members are left to confirm
     *     than that, none is waited for, and it has its plain length at once, as in HashiCorp's memberlist
     * @param buddies a ping to a suspect tells it so first of all
     * @param maxHealth largest score of ill health
     * @param maxFactor at least 1
     * @param confirmations at least 1
     */
    public record Lifeguard(
            boolean localHealth,
            boolean dynamicSuspicion,
            boolean buddies,
            int maxHealth,
            double maxFactor,
            int confirmations) {

        /** All of it, with the values of the paper. */
        public static final Lifeguard ALL = new Lifeguard(true, true, true, 8, 6, 3);

        /** Plain SWIM. */
        public static final Lifeguard NONE = new Lifeguard(false, false, false, 8, 6, 3);

        /** How many times as long as usual a period is at most, at a member in the worst of health. */
        int longestStretch() {
            return localHealth ? maxHealth + 1 : 1;
        }

        /** By how much a suspicion is longer that nobody confirms, in a group of this size. */
        double factor(int members) {
            return isConfirmed(members) ? maxFactor : 1;
        }

        /** Whether a suspicion in a group of this size waits for others to confirm it. */
        boolean isConfirmed(int members) {
            return dynamicSuspicion && members - NEITHER_SIDE >= confirmations;
        }

        /** Checks the values. */
        public Lifeguard {
            requireAtLeast("lifeguard.maxHealth", maxHealth, 1);
            requireAtLeast("lifeguard.confirmations", confirmations, 1);
            if (!(maxFactor >= 1 && maxFactor <= 1e6)) {
                throw new IllegalArgumentException(
                        "lifeguard.maxFactor=" + maxFactor + " must be at least 1 and at most 1e6");
            }
        }
    }
}
