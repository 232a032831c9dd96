/**
 * Searches for bugs by running many scenarios with generated faults, workloads and options. The classes call an
 * exploration a hunt.
 *
 * <p>A {@link dev.lockstep.explore.HuntPlan} describes an exploration, and a {@link dev.lockstep.explore.Hunter}
 * executes it. For each seed, a {@link dev.lockstep.explore.Strategy} returns an ordinary scenario, so a failure can be
 * replayed without this package. {@code Explorer} runs those scenarios in parallel, {@code CoverageRunner} executes them and measures their
 * coverage, and {@code ResultAccumulator} groups their failures into the resulting {@link dev.lockstep.explore.Hunt}.
 *
 * <ul>
 *   <li>{@code generate} builds a scenario from a seed.
 *   <li>{@code enumerate} plans single faults, pairs and triples.
 *   <li>{@code rounds} paces faults by the progress of a run, and records them.
 *   <li>{@code guided} divides the budget, and mutates the runs that increased coverage.
 *   <li>{@code exhaustive} enumerates the delivery orders of a small cluster.
 *   <li>{@code store} saves, resumes and merges explorations.
 * </ul>
 *
 * <p>All six use the types of this package, which in turn selects among them. {@code guided} also uses {@code generate}, {@code enumerate},
 * {@code rounds} and {@code store}; dependencies between the subpackages are one-way.
 *
 * <p>Its types are internal. Users run {@code lockstep explore}.
 */
@Internal
@NullMarked
package dev.lockstep.explore;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
