/**
 * The report of one run.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.report;

import org.jspecify.annotations.NullMarked;
