package dev.lockstep.protocol;

import java.util.BitSet;

/**
 * The replicas of one group that are correct, free of faults and fully connected, while the others stay faulty. The idea is that of
 * the liveness mode in TigerBeetle's simulator.
 */
public interface Core {

    /** The ids of the replicas in the core, as a new set. */
    BitSet members();

    /** Whether a replica outside the core has a fault of this kind. A Byzantine replica is outside even if it has none. */
    boolean suffers(int replica, PermanentFault fault);
}
