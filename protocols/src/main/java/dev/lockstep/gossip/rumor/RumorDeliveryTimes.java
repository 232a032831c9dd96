package dev.lockstep.gossip.rumor;

import dev.lockstep.gossip.ItemDeliveryTimes;

/** Measures the delivery time of rumors. */
final class RumorDeliveryTimes extends ItemDeliveryTimes {
    RumorDeliveryTimes(int replicas) {
        super(replicas);
    }

    @Override
    public boolean assumesDatagrams() {
        return true;
    }
}
