package dev.lockstep.store;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.syntax.FaultTypeNames;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts between a scenario and the tree that a file stores for it. */
@Internal
public final class StoredScenario {

    private StoredScenario() {}

    /** Returns the tree to store, which names the current runtime revision. */
    public static ObjectNode of(Scenario scenario) {
        return ((ObjectNode) LockstepMapper.json().toTree(scenario)).put(ScenarioTree.REVISION, RuntimeRevision.LATEST);
    }

    /** Returns the runtime revision of a tree that was read from a file. */
    public static int revisionOf(JsonNode scenario) {
        return scenario.path(ScenarioTree.REVISION).asInt(0);
    }

    /**
     * Returns the scenario with the given faults and actions instead of randomly generated ones. It names only an
     * earlier revision, so that it otherwise equals the scenario that was run.
     *
     * @param administration the actions, or null to use the scenario's own
     * @throws InvalidInputException if the faults or actions are invalid for the scenario
     */
    static Scenario resolve(JsonNode scenario, FaultPlan faults, @Nullable JsonNode administration) {
        JsonNode fields = scenario.deepCopy();
        if (revisionOf(fields) == RuntimeRevision.LATEST) {
            ((ObjectNode) fields).remove(ScenarioTree.REVISION);
        }
        ScenarioTree tree = ScenarioTree.ofStored(fields);
        Scenario written = (administration == null ? tree : tree.withAdministration(administration)).bind();
        try {
            return written.toBuilder()
                    .faults(FaultTypeNames.tolerating(written.protocol(), faults))
                    .randomFaults(null)
                    .pauses(null)
                    .churn(null)
                    .build();
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()), e);
        }
    }
}
