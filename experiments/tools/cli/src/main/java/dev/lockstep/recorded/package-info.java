/**
 * Reads and writes operation histories, from Lockstep runs or from other systems in Jepsen's formats.
 * {@link dev.lockstep.check.Linearizability} checks them.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.recorded;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
