package dev.lockstep.gossip.rumor;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Narrator;
import dev.lockstep.protocol.Telling;

/** Describes rumor events in plain language for causal traces. */
final class RumorNarrator implements Narrator {

    @Override
    public Telling tell(int node, ProtocolEvent event) {
        return switch (event) {
            case RumorEvent.Injected injected -> Telling.step("originates rumor " + injected.rumor());
            case RumorEvent.Delivered delivered -> Telling.step("delivers rumor " + delivered.rumor());
            case RumorEvent.InterestLost lost -> Telling.step("stops spreading rumor " + lost.rumor());
            case RumorEvent.TurnedAway _ -> Telling.step("rejects a contact at its connection limit");
            default -> Telling.DETAIL;
        };
    }
}
