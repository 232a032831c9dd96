package dev.lockstep.gossip.broadcast;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Narrator;
import dev.lockstep.protocol.Telling;

/** Describes broadcast events in plain language for causal traces. */
final class BroadcastNarrator implements Narrator {

    @Override
    public Telling tell(int node, ProtocolEvent event) {
        return switch (event) {
            case BroadcastEvent.Broadcast sent -> Telling.step("broadcasts message " + sent.message());
            case BroadcastEvent.Delivered delivered -> Telling.step("delivers message " + delivered.message());
            case BroadcastEvent.Grafted grafted -> Telling.step("requests missing message " + grafted.message());
            case BroadcastEvent.Linked linked ->
                Telling.step("adds node " + linked.neighbour() + " to its active view");
            case BroadcastEvent.Unlinked unlinked ->
                Telling.step("removes node " + unlinked.neighbour() + " from its active view");
            case BroadcastEvent.NeighboursChanged changed
            when changed.neighbours() == 0 -> Telling.turn("has no neighbours");
            default -> Telling.DETAIL;
        };
    }
}
