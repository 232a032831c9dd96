package dev.lockstep.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.ScenarioTree;

/** Decides whether stored scenarios are the same. Unlike a hash, this survives a reworded description and a new field with a default. */
@Internal
public final class ScenarioIdentity {
    private ScenarioIdentity() {}

    /** The scenario without its description, and with defaults filled in if this version can load it. */
    public static JsonNode of(JsonNode scenario) {
        JsonNode fields;
        try {
            fields = LockstepMapper.json().toTree(ScenarioTree.of(scenario).bind());
        } catch (InvalidInputException notLoaded) {
            fields = scenario.deepCopy();
        }
        return fields instanceof ObjectNode object ? object.without("description") : fields;
    }
}
