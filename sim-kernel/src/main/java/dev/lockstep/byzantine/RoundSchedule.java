package dev.lockstep.byzantine;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.OptionalLong;

/**
 * Partitions the nodes and their twins differently in each round of a protocol (Bano et al., "Twins: BFT systems made
 * robust", 2020). A partition is a function of the seed, the time and the message, so twins and the network agree on it.
 *
 * <p>Time is divided into slots of about one timeout, and each has new partitions, so that a round without a quorum ends.
 * Several slots form an epoch, which has one {@link Shape}.
 */
@Internal
public final class RoundSchedule {

    /** The twin number of a node that has only one instance. */
    static final int NO_TWIN = -1;

    private static final long PURPOSE = ContentHash.hash("round-schedule");
    private static final int SLOTS_PER_EPOCH = 10;
    /** Each shape with sides has one in this many epochs, and the rest are muted. */
    private static final int SIDES_ONE_IN = 9;

    private static final Shape[] SHAPES = Shape.values();
    /** This leaves the others exactly a quorum in the smallest cluster, and at least one in most larger ones. */
    private static final int MUTED_ONE_IN = 4;

    private static final double LOSING_LINKS = 0.2;
    private static final double LEAKING_LINKS = 0.05;

    private final long seed;
    private final long slotNanos;

    private enum Shape {
        /** Two sides, each with one instance of every twinned node. With f twins among 3f + 1 replicas, one is a quorum. */
        SIDES_BY_ROUND,
        /** The same for each message type of a round, so that a replica can complete one phase and miss the next. */
        SIDES_BY_PHASE,
        /** The same for a whole epoch, so that each side can build a chain of several rounds. */
        SIDES_BY_EPOCH,
        /**
         * Some nodes and the first twins receive everything, and reach only each other. They decide whatever has a quorum, and
         * cannot help the others to catch up. In half of the phases some links do the opposite, so the others miss decisions.
         */
        MUTED
    }

    /** Creates the schedule of a run, whose protocol has timeouts in the given range. */
    @Internal
    public RoundSchedule(long seed, long shortestTimeoutNanos, long longestTimeoutNanos) {
        this.seed = Mix.mix(seed, PURPOSE);
        double range = 2.0 * longestTimeoutNanos / shortestTimeoutNanos;
        this.slotNanos = (long) (shortestTimeoutNanos * StrictMath.pow(range, Draws.unit(Mix.mix64(this.seed))));
    }

    /** Returns the partition that applies to a message. One without a {@linkplain MessageRound round} is a round of its own. */
    @Internal
    public Partition partitionOf(Message message, long timeNanos) {
        long slot = Math.floorDiv(timeNanos, slotNanos);
        long epoch = Mix.key(seed, Math.floorDiv(slot, SLOTS_PER_EPOCH), 0, 0, 0);
        OptionalLong number = MessageRound.of(message);
        long round = Mix.key(seed, slot, number.isPresent() ? number.getAsLong() : message.contentHash(), 1, 0);
        return new Partition(epoch, round, Mix.key(round, ContentHash.hash(message.kindName()), 0, 0, 0));
    }

    /**
     * The links that deliver the messages of one type, round and slot.
     *
     * @param epoch the random key of the epoch
     * @param round that of the round in this slot
     * @param phase that of the message type in this round
     */
    @Internal
    public record Partition(long epoch, long round, long phase) {

        /** Returns whether a message of one correct node reaches another. */
        @Internal
        public boolean connects(int from, int to) {
            return connects(from, NO_TWIN, to, NO_TWIN);
        }

        boolean connects(int from, int fromTwin, int to, int toTwin) {
            return switch (SHAPES[(int) Math.min(Draws.below(epoch, SIDES_ONE_IN), Shape.MUTED.ordinal())]) {
                case SIDES_BY_ROUND -> side(round, from, fromTwin) == side(round, to, toTwin);
                case SIDES_BY_PHASE -> side(phase, from, fromTwin) == side(phase, to, toTwin);
                case SIDES_BY_EPOCH -> side(epoch, from, fromTwin) == side(epoch, to, toTwin);
                case MUTED ->
                    isMuted(to, toTwin)
                            || (isMuted(from, fromTwin)
                                    ? isInverted(from, to, LEAKING_LINKS)
                                    : !isInverted(from, to, LOSING_LINKS));
            };
        }

        private static int side(long key, int node, int twin) {
            return twin == NO_TWIN ? (int) (Mix.key(key, node, 0, 0, 0) & 1) : twin;
        }

        private boolean isMuted(int node, int twin) {
            return twin == NO_TWIN
                    ? node % MUTED_ONE_IN == Draws.below(Mix.mix64(epoch), MUTED_ONE_IN)
                    : twin == TwinRouter.FIRST;
        }

        private boolean isInverted(int from, int to, double probability) {
            return (phase & 1) == 0 && Draws.happens(Mix.key(phase, from, to, 0, 0), probability);
        }
    }
}
