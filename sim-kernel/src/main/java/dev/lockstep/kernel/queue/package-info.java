/**
 * The pending-event set. {@link EventQueue} is the only entry point, and describes how the other classes fit together.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.kernel.queue;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
