package dev.lockstep.bft;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Narrator;
import dev.lockstep.protocol.Telling;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes {@link BftEvent}s for {@code explain}, and passes the others on. */
record BftNarrator(Narrator others) implements Narrator {

    private static final int MAX_LISTED = 4;

    @Override
    public @Nullable Telling tell(int node, ProtocolEvent event) {
        return switch (event) {
            case BftEvent.EnteredRound entered ->
                Telling.step("enters round " + entered.round()
                        + (entered.height() == 0 ? "" : " of height " + entered.height()) + ", led by node "
                        + entered.leader());
            case BftEvent.Endorsed vote ->
                Telling.step("votes to decide block " + vote.block() + " in round " + vote.round() + " of height "
                        + vote.height());
            case BftEvent.Committed committed ->
                Telling.step("commits block " + committed.block() + " at height " + committed.height() + " ("
                        + operations(committed.operations()) + ")");
            default -> others.tell(node, event);
        };
    }

    @Override
    public @Nullable Set<Integer> voters(ProtocolEvent event) {
        return others.voters(event);
    }

    static String operations(List<Long> ids) {
        if (ids.isEmpty()) {
            return "empty";
        }
        return (ids.size() == 1 ? "operation " : "operations ")
                + ids.stream().limit(MAX_LISTED).map(String::valueOf).collect(Collectors.joining(", "))
                + (ids.size() > MAX_LISTED ? " and " + (ids.size() - MAX_LISTED) + " more" : "");
    }
}
