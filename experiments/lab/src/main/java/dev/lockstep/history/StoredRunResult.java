package dev.lockstep.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.node.Internal;

/**
 * All that a history keeps of a run.
 *
 * @param run the run with its figures
 * @param scenario the whole scenario
 * @param result the result, with the fields that the version had which wrote it
 */
@Internal
public record StoredRunResult(RunRow run, JsonNode scenario, JsonNode result) {}
