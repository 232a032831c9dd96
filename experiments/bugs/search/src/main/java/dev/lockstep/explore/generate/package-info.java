/**
 * Builds a complete scenario from a seed by swarm testing: each run enables a random subset of faults, options and
 * workloads.
 *
 * <p>{@code ClusterGenerator} chooses the cluster, options and network. {@code SwarmStrategy} adds a long fault-injection
 * phase, or {@code ShortRunGenerator} a few steps from the {@code FaultCatalog}. {@code RecoveryPhase} adds the load and
 * the checks for the time after the faults have healed. {@code ExploredChecks} selects only checks that the protocol
 * must pass in that run. Durations are multiples of the protocol's timeouts or of the network delay, so the generators
 * work for any protocol. The test class {@code Exclusion} lists what is never generated.
 *
 * <p>The string passed with each random choice is its key. Changing a key changes the scenario that a seed generates.
 *
 * <p>Its types are internal. Users run {@code lockstep explore}.
 */
@Internal
@NullMarked
package dev.lockstep.explore.generate;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
