/**
 * Presets: scenarios that model real systems, configured with the settings of those systems.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.preset;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
