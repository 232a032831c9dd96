/**
 * What a scenario's faults may be and when they end. {@link dev.lockstep.scenario.faults.AllowedFaults} applies its
 * {@code faultModel}.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.scenario.faults;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
