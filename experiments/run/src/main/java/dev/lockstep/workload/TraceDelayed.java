package dev.lockstep.workload;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;

/**
 * Published when a trace resumes after waiting for the cluster.
 *
 * @param nanos the length of this wait, by which all later rows are delayed
 * @param cutRows the number of rows that all waits so far have moved past the end of the load
 */
@Internal
public record TraceDelayed(long nanos, int cutRows) implements ProtocolEvent {}
