package dev.lockstep.cost;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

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
