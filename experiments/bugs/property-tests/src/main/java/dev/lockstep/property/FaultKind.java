package dev.lockstep.property;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;

/** The kinds of faults that can be generated for a property; see {@link Simulated#kinds}. */
public enum FaultKind {
    /** Nodes crash, or are killed if they use sockets, and restart; synced writes survive. */
    CRASH,
    /** Nodes are suspended temporarily, as in a long GC pause. */
    PAUSE,
    /** Nodes have a slow CPU and disk. */
    SLOW,
    /** Clocks are skewed and drift. */
    CLOCK,
    /** Symmetric or one-way network partitions. */
    PARTITION,
    /** Links delay, drop, duplicate, reorder and corrupt messages. */
    DEGRADE,
    /**
     * Every other fault that exploration generates for the protocol, such as stops, stalls, disk faults, Byzantine replicas and
     * triggers. Triggers inject only the listed kinds. Faults for one message type also require {@link #DEGRADE},
     * and partitions by round both that and {@link #PARTITION}.
     */
    OTHER;

    static FaultKind of(Fault fault) {
        return FaultType.mayLoseSyncedData(fault) ? OTHER : of(FaultType.of(fault));
    }

    static FaultKind of(FaultType type) {
        return switch (type.category()) {
            case CRASHES -> CRASH;
            case PAUSES -> PAUSE;
            case SLOWNESS -> SLOW;
            case CLOCKS -> CLOCK;
            case CUTS -> PARTITION;
            case DEGRADATION -> DEGRADE;
            case FILTERS, ATTACKS, OTHER -> OTHER;
        };
    }
}
