/**
 * The outcomes of runs on real threads and processes, and of their prediction.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.study.real;

import org.jspecify.annotations.NullMarked;
