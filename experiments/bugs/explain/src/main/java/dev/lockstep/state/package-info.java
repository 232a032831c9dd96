/**
 * Reads the state of any protocol's nodes by reflection, and formats messages and values for people. The debugger,
 * {@code explain} and the run page share it. Every traversal is bounded, and tolerates cycles and methods that throw.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.state;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
