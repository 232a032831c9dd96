package dev.lockstep.cost;

import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The input of a measurement JVM.
 *
 * @param scenarios the fully resolved scenarios, named after their cases
 * @param seed the seed of every run
 * @param warmUpSeconds the minimum CPU time of the warm-up runs
 * @param measuredSeconds the minimum CPU time of the measured runs
 */
record CostRequest(List<JsonNode> scenarios, long seed, double warmUpSeconds, double measuredSeconds) {

    CostRequest {
        scenarios = List.copyOf(scenarios);
    }
}
