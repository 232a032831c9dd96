package dev.lockstep.gossip.gossipsub;

import dev.lockstep.gossip.broadcast.BroadcastEvent;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Narrator;
import dev.lockstep.protocol.Telling;

/** Describes Gossipsub's events in plain language for causal traces. */
final class GossipsubNarrator implements Narrator {

    @Override
    public Telling tell(int node, ProtocolEvent event) {
        return switch (event) {
            case BroadcastEvent.Broadcast sent -> Telling.step("publishes message " + sent.message());
            case BroadcastEvent.Delivered delivered -> Telling.step("delivers message " + delivered.message());
            case GossipsubEvent.Requested requested -> Telling.step("requests missing message " + requested.message());
            case GossipsubEvent.Dropped dropped ->
                Telling.step("drops message " + dropped.message() + ", because its queue for node " + dropped.peer()
                        + " is full");
            case BroadcastEvent.Linked linked -> Telling.step("adds node " + linked.neighbour() + " to its mesh");
            case BroadcastEvent.Unlinked unlinked ->
                Telling.step("removes node " + unlinked.neighbour() + " from its mesh");
            case BroadcastEvent.NeighboursChanged changed
            when changed.neighbours() == 0 -> Telling.turn("has an empty mesh");
            default -> Telling.DETAIL;
        };
    }
}
