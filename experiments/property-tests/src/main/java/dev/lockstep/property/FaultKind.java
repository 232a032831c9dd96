package dev.lockstep.property;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.host.DiskFate;

/** Kinds of faults that a property may ask for. */
public enum FaultKind {
    /** Nodes crash and restart; the disk keeps what was synced. */
    CRASH,
    /** Nodes freeze for a while. */
    PAUSE,
    /** Nodes have a slow CPU and disk. */
    SLOW,
    /** Clocks are off and drift. */
    CLOCK,
    /** Nodes do not reach each other, in both directions or in one. */
    PARTITION,
    /** Links delay, lose, double, reorder and damage messages. */
    DEGRADE,
    /** Every other fault that exploration generates for the protocol, such as stops, stalls, disk faults and Byzantine replicas. */
    OTHER;

    static FaultKind of(Fault fault) {
        return switch (FaultType.of(fault)) {
            case CRASH -> ((NodeFault.Crash) fault).disk() == DiskFate.WIPE ? OTHER : CRASH;
            case PAUSE -> PAUSE;
            case SLOW -> SLOW;
            case CLOCK -> CLOCK;
            case PARTITION, ISOLATE, ONE_WAY -> PARTITION;
            case DEGRADE -> DEGRADE;
            default -> OTHER;
        };
    }
}
