/**
 * The network of a guest: TCP and UDP stacks whose packets are messages, and the JDK's sockets, channels and selectors on them.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.net;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
