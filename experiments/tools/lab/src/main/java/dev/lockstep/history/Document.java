package dev.lockstep.history;

import tools.jackson.databind.JsonNode;

/**
 * A named JSON value stored in the run database.
 *
 * @param kind the type of document, such as {@code baseline}
 * @param name the name, which is unique within its kind
 * @param savedAt the time it was saved, in ISO 8601 format and UTC
 * @param lockstepVersion the version that saved it
 * @param content the value
 */
public record Document(String kind, String name, String savedAt, String lockstepVersion, JsonNode content) {}
