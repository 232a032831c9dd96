package dev.lockstep.history;

import dev.lockstep.node.Internal;
import tools.jackson.databind.JsonNode;

/**
 * The mean of one metric over the runs of a scenario.
 *
 * @param scenario the full scenario
 * @param runs the number of runs
 * @param mean the mean of the requested metric
 */
@Internal
public record ScenarioMean(JsonNode scenario, long runs, double mean) {}
