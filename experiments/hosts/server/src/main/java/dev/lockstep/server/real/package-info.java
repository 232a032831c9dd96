/**
 * Starts, connects and ends the JVMs of a run on real processes. A node of the real-time host stands for each.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.server.real;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
