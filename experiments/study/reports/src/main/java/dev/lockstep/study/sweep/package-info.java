/**
 * The outcome of cells times seeds: a sweep, a comparison of arms, or a series of trials.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.study.sweep;

import org.jspecify.annotations.NullMarked;
