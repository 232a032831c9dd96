package dev.lockstep.shrink;

import dev.lockstep.scenario.Scenario;

/**
 * A simplified scenario that may reproduce the failure.
 *
 * @param index its position among the candidates of its pass
 * @param scenario the scenario to run
 * @param seed the seed to run it with
 */
record Candidate(int index, Scenario scenario, long seed) {}
