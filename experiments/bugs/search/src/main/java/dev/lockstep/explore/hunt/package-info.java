/**
 * Executes an exploration, which the classes call a hunt.
 *
 * <p>A {@link dev.lockstep.explore.hunt.HuntPlan} describes it, and a {@link dev.lockstep.explore.hunt.Hunter} executes it.
 * {@code Explorer} runs the scenarios of a strategy in parallel, {@code CoverageRunner} executes them and measures their coverage, and
 * {@code ResultAccumulator} groups their failures into the resulting {@link dev.lockstep.explore.hunt.Hunt}. An exhaustive search has
 * its own hunter, {@code OrderSearch}.
 *
 * <p>Its types are internal. Users run {@code lockstep explore}.
 */
@Internal
@NullMarked
package dev.lockstep.explore.hunt;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
