/**
 * Searches for bugs by running many scenarios with generated faults, workloads and options. A
 * {@link dev.lockstep.explore.Strategy} turns a seed into an ordinary scenario, so a failure can be replayed without
 * this package. A {@link dev.lockstep.explore.Hunter} runs the scenarios in parallel and collects failures. One variant
 * does not sample seeds but enumerates the delivery orders of the first messages in a small cluster.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.explore;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
