/**
 * Protocol-independent serialization of objects for sockets and files.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.coding;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
