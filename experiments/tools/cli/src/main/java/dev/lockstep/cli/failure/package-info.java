/**
 * Commands that find, reproduce and explain failures.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.cli.failure;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
