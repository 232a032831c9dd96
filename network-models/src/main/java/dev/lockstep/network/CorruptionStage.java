package dev.lockstep.network;

import dev.lockstep.node.ContentHash;

/** Corrupts each message independently with a fixed probability. */
final class CorruptionStage implements LinkStage {

    private static final long PURPOSE = ContentHash.hash("network.corruption");

    private final double probability;

    CorruptionStage(double probability) {
        this.probability = probability;
    }

    @Override
    public void pass(Flight flight) {
        if (flight.isHit(PURPOSE, probability)) {
            flight.corrupt();
        }
    }
}
