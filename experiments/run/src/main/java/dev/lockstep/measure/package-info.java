/**
 * Observers that measure and check a run from the clients' side: latency from the intended start, throughput over time,
 * availability, operation outcomes, linearizability, progress, and recovery after the last fault has healed.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.measure;

import org.jspecify.annotations.NullMarked;
