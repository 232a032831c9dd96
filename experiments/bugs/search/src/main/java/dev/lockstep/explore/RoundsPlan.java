package dev.lockstep.explore;

import dev.lockstep.protocol.OperationKind;
import java.util.Map;
import java.util.Set;

/**
 * What a run with rounds depends on, besides its scenario and seed.
 *
 * @param operations the operations that the clients support, which must include a put or an append
 * @param hasThreads whether the nodes have simulated threads
 * @param faultsAtSites the number of earlier runs with a fault at each known I/O site
 */
public record RoundsPlan(Set<OperationKind> operations, boolean hasThreads, Map<String, Integer> faultsAtSites) {}
