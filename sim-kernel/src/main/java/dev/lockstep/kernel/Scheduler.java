package dev.lockstep.kernel;

import dev.lockstep.node.Internal;

/** Assigns CPU cores to nodes that share them. */
@Internal
public interface Scheduler {

    /**
     * Requests a core for a node that has work. Returns {@code nowNanos} if the node may run, and otherwise the time at
     * which it should try again.
     */
    long turn(int node, long nowNanos);

    /**
     * Reports a callback that began at {@code nowNanos} and brought the node's total CPU time to {@code totalCpuNanos}.
     */
    void worked(int node, long nowNanos, long totalCpuNanos);

    /** Reports that a node's last callback needs less CPU time than reported, because a slowdown has ended. */
    default void shortened(int node, long savedNanos) {}
}
