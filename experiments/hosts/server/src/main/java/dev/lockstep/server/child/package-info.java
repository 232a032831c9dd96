/**
 * The code that runs inside the JVM of a real server or client, and confines it to its address and directory.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.server.child;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
