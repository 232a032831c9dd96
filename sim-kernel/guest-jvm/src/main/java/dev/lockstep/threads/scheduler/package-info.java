/**
 * Simulated threads, their monitors and their seeded scheduling, for one incarnation of a node.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.scheduler;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
