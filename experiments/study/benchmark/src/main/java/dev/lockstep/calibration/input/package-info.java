/**
 * Reads the benchmark results of a real cluster, from a table or a terminal transcript. {@link
 * dev.lockstep.calibration.input.Measurements} is the entry point. Every assumption and every unused result causes a
 * warning.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.calibration.input;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
