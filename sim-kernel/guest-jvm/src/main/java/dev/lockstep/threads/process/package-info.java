/**
 * The identity of a guest's process, and the settings that a JVM keeps once for each process. Each incarnation has its own.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.process;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
