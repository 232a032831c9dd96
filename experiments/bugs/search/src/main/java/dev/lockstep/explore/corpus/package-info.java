/**
 * Saves the runs that increased coverage, so that a later exploration starts from them.
 *
 * <p>Its types are internal. Users run {@code lockstep explore}.
 */
@Internal
@NullMarked
package dev.lockstep.explore.corpus;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
