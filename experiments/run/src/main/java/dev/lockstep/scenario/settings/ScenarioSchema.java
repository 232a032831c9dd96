package dev.lockstep.scenario.settings;

import dev.lockstep.scenario.syntax.SchemaGenerator;
import tools.jackson.databind.JsonNode;

/** The JSON Schema (2020-12) of scenario files, for validation and completion in editors. */
public final class ScenarioSchema {

    private ScenarioSchema() {}

    /** Returns the schema, including the options of each protocol on the class path. */
    public static JsonNode create() {
        return SchemaGenerator.create();
    }
}
