package dev.lockstep.gossip.antientropy;

import static dev.lockstep.protocol.OptionChecks.requireAtLeast;
import static dev.lockstep.protocol.OptionChecks.requirePositive;

import dev.lockstep.gossip.Peers;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;

/**
 * How replicas compare notes. {@link #DEFAULTS} has a reason for each value.
 *
 * @param direction in which entries go in an exchange
 * @param period of each replica: it begins an exchange in each; above zero
 * @param fanOut how many others it exchanges with in a period; at least 1, at most the number of other replicas that it
 *     knows
 * @param peers whom it exchanges with
 * @param treeDepth levels of the hash tree below its root, each with 16 times as many hashes; from 1 to 5
 * @param certificates how long death certificates are kept
 * @param answerTimeout how long a client waits for an answer before it abandons the operation; above zero
 * @param seeding what the map holds when the run begins
 */
public record AntiEntropyOptions(
        Direction direction,
        Duration period,
        int fanOut,
        Peers peers,
        int treeDepth,
        Certificates certificates,
        Duration answerTimeout,
        Seeding seeding) {

    private static final int DEEPEST = 5;

    /** The options of a scenario that names none. */
    public static final AntiEntropyOptions DEFAULTS = new AntiEntropyOptions(
            // both ways cost one exchange
            Direction.PUSH_PULL,
            Duration.ofSeconds(1),
            1,
            Peers.UNIFORM,
            // 4,096 leaves: a few keys each in a map of ten thousand
            3,
            Certificates.FOR_EVER,
            Duration.ofSeconds(5),
            Seeding.EMPTY);

    /** Checks each value by itself. */
    public AntiEntropyOptions {
        requirePositive("period", period);
        requireAtLeast("fanOut", fanOut, 1);
        if (treeDepth < 1 || treeDepth > DEEPEST) {
            throw new IllegalArgumentException("treeDepth=" + treeDepth + " must be between 1 and " + DEEPEST);
        }
        requirePositive("answerTimeout", answerTimeout);
    }

    /** These options with another direction and another beginning. */
    public AntiEntropyOptions with(Direction newDirection, Seeding newSeeding) {
        return new AntiEntropyOptions(
                newDirection, period, fanOut, peers, treeDepth, certificates, answerTimeout, newSeeding);
    }

    /** These options with other death certificates. */
    public AntiEntropyOptions withCertificates(Certificates newCertificates) {
        return new AntiEntropyOptions(
                direction, period, fanOut, peers, treeDepth, newCertificates, answerTimeout, seeding);
    }

    /** These options with another client timeout. */
    public AntiEntropyOptions withAnswerTimeout(Duration timeout) {
        return new AntiEntropyOptions(direction, period, fanOut, peers, treeDepth, certificates, timeout, seeding);
    }

    /** Checks how these options fit the nodes. */
    void validate(Cluster cluster) {
        peers.validate(cluster, fanOut);
        if (!certificates.dormantLifetime().isZero() && certificates.retentionSites() > cluster.replicas()) {
            throw new IllegalArgumentException("certificates.retentionSites=" + certificates.retentionSites()
                    + " must be at most the number of replicas, " + cluster.replicas());
        }
    }

    /** In which direction entries go. */
    public enum Direction {
        /** From the replica that began the exchange to the other. */
        PUSH,
        /** From the other to the one that began. */
        PULL,
        /** Both ways. */
        PUSH_PULL
    }

    /**
     * What the map holds when the run begins.
     *
     * @param keys number of keys that all replicas have
     * @param newer of these, how many have a newer value at the first replica
     * @param valueBytes size of each value, at least 16
     */
    public record Seeding(int keys, int newer, int valueBytes) {

        /** Nothing. */
        public static final Seeding EMPTY = new Seeding(0, 0, 100);

        private static final int LONGEST_TEXT = 16;

        /** Checks the values. */
        public Seeding {
            requireAtLeast("seeding.keys", keys, 0);
            requireAtLeast("seeding.newer", newer, 0);
            if (newer > keys) {
                throw new IllegalArgumentException("seeding.newer=" + newer + " must be at most seeding.keys=" + keys);
            }
            requireAtLeast("seeding.valueBytes", valueBytes, LONGEST_TEXT);
        }
    }
}
