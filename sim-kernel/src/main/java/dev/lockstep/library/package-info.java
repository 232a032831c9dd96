/** Checks the versions of the libraries that Lockstep shares with the user's build. Internal. */
@Internal
@NullMarked
package dev.lockstep.library;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
