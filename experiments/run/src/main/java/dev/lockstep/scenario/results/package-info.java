/**
 * Measures a run and assembles its result.
 *
 * <p>{@code RunMeasurements} holds the observers that collect metrics during a run. When the run has ended,
 * {@code ResultCollector} combines them with the check ledger, the outcome of each fault and the counters of the host.
 * {@code ExcessFaults} annotates verdicts with the faults that exceeded the protocol's fault model.
 *
 * <p>Its types are internal. Users read a {@link dev.lockstep.scenario.RunResult}.
 */
@Internal
@NullMarked
package dev.lockstep.scenario.results;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
