/**
 * Substitutes for the JDK's threads, clocks, random number generators, hash codes and loggers in guest code.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.jdk;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
