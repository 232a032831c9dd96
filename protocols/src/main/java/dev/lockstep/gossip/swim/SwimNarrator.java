package dev.lockstep.gossip.swim;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Narrator;
import dev.lockstep.protocol.Telling;
import java.util.Locale;

/** Describes membership events in plain language for causal traces. */
final class SwimNarrator implements Narrator {

    @Override
    public Telling tell(int node, ProtocolEvent event) {
        return switch (event) {
            case SwimEvent.BeliefChanged changed ->
                Telling.step("marks node " + changed.member() + " as "
                        + changed.now().name().toLowerCase(Locale.ROOT)
                        + (changed.isOwnFinding() ? ", based on its own probe" : ""));
            case SwimEvent.ProbeFailed failed -> Telling.step("gets no response from node " + failed.target());
            case SwimEvent.Refuted refuted ->
                Telling.turn("learns that it is suspected or declared dead, and refutes it with incarnation "
                        + refuted.incarnation());
            case MemberEvent.Leaving _ -> Telling.turn("announces that it is leaving");
            case SwimEvent.Departed _ -> Telling.turn("has left the group");
            case MemberEvent.Contacting contacting ->
                Telling.step("starts to join through node " + contacting.contact());
            case SwimEvent.Joined joined -> Telling.step("is a member, with incarnation " + joined.incarnation());
            case UserEvent.Delivered delivered -> Telling.step("delivers user event " + delivered.item());
            default -> Telling.DETAIL;
        };
    }
}
