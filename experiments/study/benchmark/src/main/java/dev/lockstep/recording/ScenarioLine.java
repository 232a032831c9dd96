package dev.lockstep.recording;

import tools.jackson.databind.JsonNode;

/**
 * The spool line that defines a scenario. It precedes the scenario's first run.
 *
 * @param hash the SHA-256 hash of the scenario as JSON
 * @param scenario the fully resolved scenario
 */
public record ScenarioLine(String hash, JsonNode scenario) {}
