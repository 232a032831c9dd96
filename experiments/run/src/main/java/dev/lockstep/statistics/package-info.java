/**
 * Statistics for simulation output. The observations of one run are autocorrelated, and the early ones are biased by
 * the initial state. {@link dev.lockstep.statistics.ObservationSeries} stores them as batch means;
 * {@link dev.lockstep.statistics.SteadyState} detects the end of the warm-up and computes a confidence interval for the
 * steady-state mean. {@link dev.lockstep.statistics.MannWhitney} and {@link dev.lockstep.statistics.MedianRatio}
 * compare two samples.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.statistics;

import org.jspecify.annotations.NullMarked;
