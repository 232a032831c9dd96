/**
 * The tables of a scorecard, and its conclusions in prose.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.study.scorecard;

import org.jspecify.annotations.NullMarked;
