package dev.lockstep.explore.generate;

import dev.lockstep.scenario.Scenario;

/**
 * The cluster of a generated run.
 *
 * @param scenario its size, options and network, without faults, load or checks
 * @param isLive whether the protocol guarantees progress in this configuration
 */
record GeneratedCluster(Scenario scenario, boolean isLive) {}
