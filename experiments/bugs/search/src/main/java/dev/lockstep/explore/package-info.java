/**
 * Searches for bugs by running many scenarios with generated faults, workloads and options. For each seed, a
 * {@link dev.lockstep.explore.Strategy} returns an ordinary scenario, so a failure can be replayed without this package.
 *
 * <p>This package has what the strategies share. Each subpackage may use it, and those listed before it:
 *
 * <ul>
 *   <li>{@code generate} builds a scenario from a seed.
 *   <li>{@code enumerate} plans single faults, pairs and triples.
 *   <li>{@code corpus} saves the runs that increased coverage.
 *   <li>{@code rounds} paces faults by the progress of a run, and records them.
 *   <li>{@code guided} divides the budget, and mutates the runs that increased coverage.
 *   <li>{@code exhaustive} describes the delivery orders of a small cluster.
 *   <li>{@code hunt} executes an exploration. Start reading there.
 *   <li>{@code store} saves, resumes and merges explorations.
 * </ul>
 *
 * <p>Its types are internal. Users run {@code lockstep explore}.
 */
@Internal
@NullMarked
package dev.lockstep.explore;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
