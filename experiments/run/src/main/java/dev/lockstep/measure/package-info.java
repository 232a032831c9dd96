/**
 * Observers that measure and check a run from the clients' side: latency from the intended start, throughput over time,
 * availability, operation outcomes, linearizability, progress, and recovery after the last fault has healed.
 *
 * <p>{@code WindowBounds} decides which part of a run is measured, and {@code Quorum} which replicas can make progress.
 * To find an operation in flight, prefer the shared table of {@code OperationTracker} to one of your own.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.measure;

import org.jspecify.annotations.NullMarked;
