/**
 * Loads guest classes, and a private copy of the JDK's concurrency classes, rewritten to run under the scheduler.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.loader;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
