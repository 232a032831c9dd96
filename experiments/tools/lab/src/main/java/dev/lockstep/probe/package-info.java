/**
 * Finds calls in third-party classes that can make a run nondeterministic. {@link dev.lockstep.probe.Probes}
 * instruments classes as they are loaded to count such calls; {@link dev.lockstep.probe.CallScanner} scans the class files
 * that no run has loaded.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.probe;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
