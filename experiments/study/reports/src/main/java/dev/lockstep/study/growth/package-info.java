/**
 * The tables of the growth benchmark.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.study.growth;

import org.jspecify.annotations.NullMarked;
