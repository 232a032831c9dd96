/**
 * Checks recorded runs against specifications in TLA+: TLC follows a run event by event, and finds the first one that the
 * protocol does not allow.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.conformance;

import org.jspecify.annotations.NullMarked;
