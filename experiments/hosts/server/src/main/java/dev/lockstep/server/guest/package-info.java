/**
 * The processes of the protocol {@code server}. This package is rewritten as guest code, so its threads, clocks and files
 * are simulated.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.server.guest;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
