package dev.lockstep.byzantine;

import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.ByzantineBehaviour;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Deviation;

/**
 * A behaviour that runs two instances of a node's correct code under one identity (Bano et al., "Twins: BFT systems made
 * robust", 2020). Their messages are valid, whatever the protocol signs. {@link TwinNode} runs them.
 */
abstract class TwinBehaviour implements ByzantineBehaviour {

    private static final Deviation NONE = new Deviation() {};

    /** Returns the router of a node whose second instance is about to start. */
    abstract TwinRouter router(NodeContext context, Misbehaviour fault, Compromises compromises);

    @Override
    public final Deviation begin(NodeContext context, Cluster cluster) {
        return NONE;
    }
}
