/**
 * The entry point of the command line, {@link dev.lockstep.cli.Lockstep}, and the options, error handling and output
 * that commands share. Most commands are in the subpackages {@code run}, {@code study}, {@code failure} and
 * {@code history}.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.cli;

import org.jspecify.annotations.NullMarked;
