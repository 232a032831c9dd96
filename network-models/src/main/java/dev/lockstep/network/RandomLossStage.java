package dev.lockstep.network;

import dev.lockstep.host.DropReason;
import dev.lockstep.node.ContentHash;

/** Drops each message independently with a fixed probability. */
final class RandomLossStage implements LinkStage {

    private static final long PURPOSE = ContentHash.hash("network.loss");

    private final double probability;

    RandomLossStage(double probability) {
        this.probability = probability;
    }

    @Override
    public void pass(Flight flight) {
        if (flight.isHit(PURPOSE, probability)) {
            flight.drop(DropReason.LOSS);
        }
    }
}
