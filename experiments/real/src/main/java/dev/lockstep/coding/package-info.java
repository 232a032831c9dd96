/**
 * Objects as bytes, whatever protocol they are of: what goes through sockets and into files.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.coding;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
