package dev.lockstep.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.node.Internal;

/**
 * What a scenario gave.
 *
 * @param scenario the whole scenario
 * @param runs number of runs
 * @param mean mean of the figure that was asked for
 */
@Internal
public record ScenarioMean(JsonNode scenario, long runs, double mean) {}
