/**
 * Checks the versions of the libraries that Lockstep shares with the user's build.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.library;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
