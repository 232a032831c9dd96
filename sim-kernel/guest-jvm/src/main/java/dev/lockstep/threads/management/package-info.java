/**
 * JMX for guests: platform beans that describe the simulated process, and the MBean servers of each incarnation.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.management;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
