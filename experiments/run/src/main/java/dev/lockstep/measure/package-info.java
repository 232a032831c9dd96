/**
 * What clients saw in a run: the records of a result, and {@link ClientMeasure}, which collects them. The subpackages measure
 * {@code latency}, the {@code window}, {@code availability} and the {@code cluster}, feed a {@code recording}, and check
 * {@code linearizability} and {@code waits}.
 *
 * <p>To find an operation in flight, prefer the shared table of {@code OperationTracker} to one of your own.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.measure;

import org.jspecify.annotations.NullMarked;
