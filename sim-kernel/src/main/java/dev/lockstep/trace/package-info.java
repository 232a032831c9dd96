/**
 * Event traces, which record each dispatched event together with the event that caused it.
 *
 * <p>Its types are for users.
 */
@NullMarked
package dev.lockstep.trace;

import org.jspecify.annotations.NullMarked;
