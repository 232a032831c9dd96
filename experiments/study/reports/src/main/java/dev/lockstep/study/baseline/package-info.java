/**
 * The tables and verdicts of a comparison with a baseline.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.study.baseline;

import org.jspecify.annotations.NullMarked;
