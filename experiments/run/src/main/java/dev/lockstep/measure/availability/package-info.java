/**
 * Measures how many requests were served in time, and the outages and interruptions that clients saw. Start with {@link Availability}.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.measure.availability;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
