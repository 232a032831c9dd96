/**
 * Checks that the operations of a run are linearizable. {@link StreamedLinearizability} builds a
 * {@link LinearizabilityProof} as the run proceeds, and falls back to {@code LinearizableClients} in the
 * parent package, which checks a recorded history. {@link StaleReads} measures staleness.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.measure.linearizability;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
