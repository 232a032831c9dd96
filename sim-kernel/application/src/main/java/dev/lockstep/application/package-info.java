/**
 * Events and assertions for an application's own code, which calls {@link dev.lockstep.application.Events}. This package depends
 * on nothing, and does nothing outside Lockstep.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.application;

import org.jspecify.annotations.NullMarked;
