/**
 * Somebody else's protocol, the one of the project in {@code own-protocol}, goes through each door of Lockstep.
 */
@NullMarked
package dev.lockstep.stranger;

import org.jspecify.annotations.NullMarked;
