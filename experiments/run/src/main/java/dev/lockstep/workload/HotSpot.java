package dev.lockstep.workload;

import dev.lockstep.data.Quantities;
import dev.lockstep.data.Share;

/**
 * A hotspot key distribution: a small set of equally popular keys receives most operations.
 *
 * @param keys the fraction of keys that are hot, from 0 to 1; at least one key is always hot
 * @param operations the fraction of operations that access hot keys, from 0 to 1
 */
public record HotSpot(@Share double keys, @Share double operations) {

    /** Returns the default hotspot: 80% of operations access 20% of the keys. */
    public static HotSpot defaults() {
        return new HotSpot(0.2, 0.8);
    }

    public HotSpot {
        Quantities.requireProbability("keys", keys);
        Quantities.requireProbability("operations", operations);
    }
}
