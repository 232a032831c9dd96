package dev.lockstep.byzantine;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.random.Mix;
import java.util.OptionalLong;

/**
 * Divides the nodes into two sides, differently in each round of a protocol (Bano et al., "Twins: BFT systems made
 * robust", 2020). The sides depend only on the seed and on the message, so twins and the network agree on them. With f
 * twins among 3f + 1 replicas, one side is always a quorum.
 *
 * @param seed the seed of the run
 */
@Internal
public record RoundSchedule(long seed) {

    private static final long PURPOSE = ContentHash.hash("round-schedule");

    /**
     * Returns the key of the partition that applies to a message. Half of the rounds have one for each message type, so
     * that a replica can complete one phase and miss the next. A message without a {@linkplain MessageRound round} has its own.
     */
    @Internal
    public long partitionOf(Message message) {
        OptionalLong round = MessageRound.of(message);
        long key = Mix.key(seed, PURPOSE, round.isPresent() ? round.getAsLong() : message.contentHash(), 0, 0);
        return (key & 1) == 0 ? key : Mix.mix(key, ContentHash.hash(message.kindName()));
    }

    /** Returns the side of a node in a partition, 0 or 1. */
    @Internal
    public static int sideOf(long partition, int node) {
        return (int) (Mix.mix64(Mix.mix(partition, node)) >>> 63);
    }
}
