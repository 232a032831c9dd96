package dev.lockstep.byzantine;

import dev.lockstep.node.Message;
import dev.lockstep.random.Draws;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Selects the votes that a second twin varies or withholds: in most epochs, those of one type in the rounds that it does not
 * lead. If that is the last phase, only the first twin's peers decide, and the others keep changing rounds until it leads one.
 */
final class SpoiledVotes {

    private static final int MAX_PHASES = 32;
    private static final int RECENT_VOTES = 6;
    /** The weight of spoiling nothing, next to that of the recent votes. */
    private static final int NONE = 2;

    private record Phase(long round, String type) {}

    /** Whether only this node has sent each of the recent phases. */
    private final Map<Phase, Boolean> isOnlyOwn = new LinkedHashMap<>();

    private final List<String> recentTypes = new ArrayList<>();
    private long epoch;
    private String spoiledType = "";

    void observe(Message message, boolean isOwn) {
        MessageRound.of(message)
                .ifPresent(round -> isOnlyOwn.merge(new Phase(round, message.kindName()), isOwn, Boolean::logicalAnd));
        if (isOnlyOwn.size() > MAX_PHASES) {
            isOnlyOwn.remove(isOnlyOwn.keySet().iterator().next());
        }
    }

    /** Returns whether to spoil a vote in the epoch with these random bits. */
    boolean includes(Message vote, long epochBits) {
        recentTypes.add(vote.kindName());
        if (recentTypes.size() > RECENT_VOTES) {
            recentTypes.remove(0);
        }
        if (epochBits != epoch) {
            epoch = epochBits;
            int chosen = (int) Draws.below(epochBits, RECENT_VOTES + NONE);
            spoiledType = chosen < recentTypes.size() ? recentTypes.get(chosen) : "";
        }
        return vote.kindName().equals(spoiledType) && !leadsRoundOf(vote);
    }

    /** A node leads a round if only it has sent one of the round's other types. */
    private boolean leadsRoundOf(Message vote) {
        long round = MessageRound.of(vote).orElse(0);
        return isOnlyOwn.entrySet().stream()
                .anyMatch(phase -> phase.getValue()
                        && phase.getKey().round == round
                        && !phase.getKey().type.equals(vote.kindName()));
    }
}
