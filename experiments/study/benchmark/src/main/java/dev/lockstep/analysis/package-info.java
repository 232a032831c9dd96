/**
 * Statistical analysis of sweeps beyond means and t intervals: bootstrap confidence intervals, quantiles, differences
 * from a control cell, the sensitivity of a metric to each parameter, Pareto fronts, and the number of seeds that a
 * cell needs.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.analysis;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
