/**
 * Saves explorations to their output directory, and merges the directories of shards.
 *
 * <p>The directory holds the progress ({@link dev.lockstep.explore.hunt.HuntFile}), the coverage ({@code CoverageFile}), the corpus
 * ({@code CorpusStore}) and one capsule per distinct failure. {@code ShardedExploration} combines several such directories.
 *
 * <p>Its types are internal. Users run {@code lockstep explore}.
 */
@Internal
@NullMarked
package dev.lockstep.explore.store;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
