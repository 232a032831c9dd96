/**
 * The result of a study, whatever shows it: named tables ({@link dev.lockstep.results.Frame}), verdicts and notes in an {@link dev.lockstep.results.Outcome}.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.results;

import org.jspecify.annotations.NullMarked;
