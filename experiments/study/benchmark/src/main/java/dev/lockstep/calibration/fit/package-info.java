/**
 * Fits delays and costs to the benchmark results of a real cluster. {@link dev.lockstep.calibration.fit.CostFitter} is
 * the entry point.
 *
 * <p>A few results determine only sums of costs. Each {@code Assumption} divides those sums differently, {@code
 * Estimates} turns it into starting values, and {@code FitSearch} moves them until simulations match the results.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.calibration.fit;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
