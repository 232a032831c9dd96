/**
 * Sweeps and comparisons in Java. Start at {@link dev.lockstep.experiment.Experiment}. This package only configures and reads
 * the code behind {@code lockstep sweep} and {@code lockstep compare}, so both give the same results.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.experiment;

import org.jspecify.annotations.NullMarked;
