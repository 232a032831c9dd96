/**
 * Commands that query and serve the run database.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.cli.history;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
