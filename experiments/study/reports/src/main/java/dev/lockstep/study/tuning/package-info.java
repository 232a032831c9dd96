/**
 * The tables of a search for better parameter values.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.study.tuning;

import org.jspecify.annotations.NullMarked;
