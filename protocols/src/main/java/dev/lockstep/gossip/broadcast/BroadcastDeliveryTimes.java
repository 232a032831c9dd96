package dev.lockstep.gossip.broadcast;

import dev.lockstep.gossip.ItemDeliveryTimes;

/** Measures the delivery time of the same messages as {@link BroadcastMeasure}. */
final class BroadcastDeliveryTimes extends ItemDeliveryTimes {
    BroadcastDeliveryTimes(int replicas) {
        super(replicas);
    }

    @Override
    protected boolean replacesEmptyWindow() {
        return true;
    }
}
