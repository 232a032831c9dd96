package dev.lockstep.bft;

import dev.lockstep.node.ProtocolEvent;
import java.util.List;

/** The events from which a {@link BftProtocol} derives its checks, its role {@code leader} and its metrics. */
public sealed interface BftEvent extends ProtocolEvent {

    /**
     * The replica entered a round or view. Rounds are ordered by height, and then by their number.
     *
     * @param height the position of the block that the round decides, or 0 if the protocol numbers its views throughout
     * @param leader the replica that proposes in this round
     */
    record EnteredRound(long height, long round, int leader) implements BftEvent {}

    /**
     * The replica committed a block. {@link RequestPool#commit} emits this event.
     *
     * @param operations the ids of the block's requests
     * @param forgedOperations the ids of those that no client has signed
     */
    record Committed(long height, Digest block, List<Long> operations, List<Long> forgedOperations)
            implements BftEvent {}

    /**
     * The replica has sent a deciding vote: {@link BftProtocol#decidingQuorum} such votes of one round decide the block.
     * Emit it only once the vote is durable. Repetitions are ignored.
     */
    record Endorsed(long height, long round, Digest block) implements BftEvent {}
}
