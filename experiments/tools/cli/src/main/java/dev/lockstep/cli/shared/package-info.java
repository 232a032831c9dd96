/**
 * The options, error handling and output that commands share. Every command extends {@link dev.lockstep.cli.shared.Subcommand}, and runs
 * in a {@link dev.lockstep.cli.shared.CommandSession}.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.cli.shared;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
