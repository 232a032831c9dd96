/**
 * Explains a run. Events are recorded during a replay and presented as a causal trace that leads to the violation, as a
 * space-time diagram in HTML, or as an export for Perfetto or ShiViz.
 *
 * <p>Its types are internal, except those that appear in the signatures of the supported API.
 */
@NullMarked
package dev.lockstep.story;

import org.jspecify.annotations.NullMarked;
