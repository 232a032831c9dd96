/**
 * Builds the reports that present the results of runs and studies.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.report;

import org.jspecify.annotations.NullMarked;
