package dev.lockstep.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.ScenarioTree;

/** Decides whether stored scenarios are the same. Unlike a hash, this survives a reworded description and a new field with a default. */
@Internal
public final class ScenarioIdentity {
    private static final String FORMER_CHECKS = "{\"watchdog\": \"2m\", \"linearizability\": false}";

    private ScenarioIdentity() {}

    /**
     * Like {@link #of}, for scenarios that different versions wrote. Earlier ones stored the default of a field that is {@code auto}
     * now, so the two count as equal.
     */
    public static JsonNode acrossVersions(JsonNode scenario) {
        return withFormerDefaults(of(scenario));
    }

    /** The identity by which a scenario that one version wrote is compared with one that another, or the same, version wrote. */
    public static JsonNode of(JsonNode scenario, String version, String otherVersion) {
        return version.equals(otherVersion) ? of(scenario) : acrossVersions(scenario);
    }

    /** A copy in which each field that is {@code auto} has the value that was its default before. */
    public static JsonNode withFormerDefaults(JsonNode scenario) {
        JsonNode copy = scenario.deepCopy();
        if (copy.path("checks") instanceof ObjectNode checks) {
            LockstepMapper.json().readTree(FORMER_CHECKS).properties().forEach(former -> {
                if (checks.path(former.getKey()).asText().equals(UnsetFields.AUTO)) {
                    checks.set(former.getKey(), former.getValue());
                }
            });
        }
        return copy;
    }

    /** The scenario without its description, and with defaults filled in if this version can load it. */
    public static JsonNode of(JsonNode scenario) {
        JsonNode fields;
        try {
            fields =
                    LockstepMapper.json().toTree(ScenarioTree.ofStored(scenario).bind());
        } catch (InvalidInputException notLoaded) {
            fields = scenario.deepCopy();
        }
        return fields instanceof ObjectNode object ? object.without("description") : fields;
    }
}
