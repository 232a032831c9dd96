/**
 * Checks that a run is deterministic across JVMs. {@link dev.lockstep.doctor.DeterminismCheck} executes the same run in
 * several differently configured JVMs, one block of events at a time, and stops at the first event that differs.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.doctor;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
