/**
 * The entry point of the command line, {@link dev.lockstep.cli.Lockstep}. Most commands are in the subpackages
 * {@code run}, {@code study}, {@code failure} and {@code history}, and what they have in common is in {@code shared}.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.cli;

import org.jspecify.annotations.NullMarked;
