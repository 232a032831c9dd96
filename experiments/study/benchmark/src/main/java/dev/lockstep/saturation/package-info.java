/**
 * Finds the highest sustainable load. {@link dev.lockstep.saturation.SaturationSearch} raises the offered load of an
 * open-loop workload until a threshold such as {@code steady.p99<100ms} is violated, then bisects between the last
 * passing and the first failing rate. Each seed yields one rate, and the seeds together yield a confidence interval.
 *
 * <p>Its types are internal, except those that appear in the signatures of the supported API.
 */
@NullMarked
package dev.lockstep.saturation;

import org.jspecify.annotations.NullMarked;
