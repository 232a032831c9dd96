/**
 * Helpers for adapters. Unlike the rest of Lockstep, this package is rewritten as guest code, so only a {@link
 * dev.lockstep.threads.ThreadedGuest} may use it.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.threads.guest;

import org.jspecify.annotations.NullMarked;
