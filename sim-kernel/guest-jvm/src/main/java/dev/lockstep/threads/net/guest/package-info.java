/**
 * The asynchronous socket channels. They use pools and futures, so this package is rewritten as guest code, and runs on
 * the simulated selector and channels.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.net.guest;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
