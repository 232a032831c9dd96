/**
 * A time-travel debugger: steps forward and backward through the events of a run, and runs what-if variants.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.debug;

import org.jspecify.annotations.NullMarked;
