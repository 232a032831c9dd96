/**
 * PBFT's observers: the current primary, metrics of ordering, view changes and recovery, latency phases, and event
 * descriptions for causal traces.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.pbft.measures;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
