/**
 * Raft's invariants, including the safety properties of the paper (Figure 3) and the dissertation. Each is a class that
 * observes a run only through its events.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.raft.invariants;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
