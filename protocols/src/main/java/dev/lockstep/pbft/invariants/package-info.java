/**
 * The invariants of correct PBFT replicas. Each is a class that observes a run only through its events.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.pbft.invariants;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
