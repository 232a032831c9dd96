package dev.lockstep.store.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.workload.KeyChoice;
import dev.lockstep.workload.Routing;

/**
 * Fills in what a field that a stored scenario omits meant in the revision that stored it. Without this, the field takes
 * the current default. Add a rule here for each new field whose default differs from the behaviour before it, and for
 * each changed default that was not stored.
 */
@Internal
public final class OmittedFields {
    private static final String ROUTING = "routing";

    private OmittedFields() {}

    /**
     * Edits the scenario of a capsule, a run, an exploration, a baseline's case or the run database. It has every field
     * that its release knew, except those that were null.
     */
    public static void fillInResolved(JsonNode scenario, int revision) {
        if (scenario instanceof ObjectNode fields && revision <= StoredRevision.LAST_IMPLIED) {
            routeByClient(fields);
        }
    }

    /** Edits the base scenario of a sweep, which may have only the fields that its user wrote, also in their short forms. */
    static void fillInWritten(JsonNode scenario, int revision) {
        if (scenario instanceof ObjectNode fields && revision == RuntimeRevision.FIRST) {
            routeByClient(fields);
        }
    }

    /** Releases without this field always routed by client. It matters only with groups and skewed keys. */
    private static void routeByClient(ObjectNode scenario) {
        JsonNode fields = ScenarioTree.of(scenario).toJson();
        if (!fields.has(ROUTING)
                && fields.path("groups").asInt() > 1
                && fields.path("clients").asInt() > 0
                && fields.path("workload").findValuesAsText("choice").stream()
                        .anyMatch(choice -> !choice.equals(KeyChoice.UNIFORM.name()))) {
            scenario.put(ROUTING, Routing.CLIENT.name());
        }
    }
}
