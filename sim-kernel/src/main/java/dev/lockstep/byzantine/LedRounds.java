package dev.lockstep.byzantine;

import dev.lockstep.node.Message;
import java.util.LinkedHashMap;
import java.util.Map;

/** Recognizes the recent rounds that a node leads: only it has sent one of their message types. */
final class LedRounds {

    private static final int MAX_PHASES = 32;

    private record Phase(long round, String type) {}

    private final Map<Phase, Boolean> isOnlyOwn = new LinkedHashMap<>();

    void add(Message message, boolean isOwn) {
        MessageRound.of(message)
                .ifPresent(round -> isOnlyOwn.merge(new Phase(round, message.kindName()), isOwn, Boolean::logicalAnd));
        if (isOnlyOwn.size() > MAX_PHASES) {
            isOnlyOwn.remove(isOnlyOwn.keySet().iterator().next());
        }
    }

    /** Returns whether the node leads the round of a message, judging by its other types. */
    boolean contains(Message message) {
        long round = MessageRound.of(message).orElse(0);
        return isOnlyOwn.entrySet().stream()
                .anyMatch(phase -> phase.getValue()
                        && phase.getKey().round == round
                        && !phase.getKey().type.equals(message.kindName()));
    }
}
