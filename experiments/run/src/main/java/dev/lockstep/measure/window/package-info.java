/**
 * Measures periods of a run. {@link WindowBounds} decides on the measurement window, and {@link WindowMeasure} counts its requests.
 * {@link WindowSeries} has the shorter windows that controllers and alerts see.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.measure.window;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
