/**
 * What guest code gets instead of the JDK's threads, clocks, random generators, hashes and loggers.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.jdk;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
