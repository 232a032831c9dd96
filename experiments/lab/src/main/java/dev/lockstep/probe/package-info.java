/**
 * Calls in somebody else's classes that can make a run differ from one JVM to the next. {@link dev.lockstep.probe.Probes} changes
 * classes while they are loaded, so that each such call counts itself; {@link dev.lockstep.probe.Suspects} reads the class files that
 * no run has loaded.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.probe;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
