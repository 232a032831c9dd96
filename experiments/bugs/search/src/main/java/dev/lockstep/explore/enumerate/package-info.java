/**
 * Enumerates short runs before they are sampled: every single fault, then covering arrays of pairs and triples.
 *
 * <p>{@code CombinationSpace} derives the values from the fault catalog and from a sample of the protocol's generated
 * options. {@code CoveringArray} constructs the rows, and {@code Enumeration} turns them into runs and records what was tried.
 *
 * <p>Its types are internal. Users run {@code lockstep explore}.
 */
@Internal
@NullMarked
package dev.lockstep.explore.enumerate;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
