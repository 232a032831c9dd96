/**
 * The tables of a search for the bottleneck.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.study.diagnosis;

import org.jspecify.annotations.NullMarked;
