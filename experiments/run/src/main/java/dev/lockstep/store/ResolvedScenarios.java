package dev.lockstep.store;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.syntax.FaultTypeNames;
import org.jspecify.annotations.Nullable;

/** Reconstructs the scenario of a stored run. */
final class ResolvedScenarios {

    private ResolvedScenarios() {}

    /**
     * Returns the scenario with the given faults and actions instead of randomly generated ones.
     *
     * @param administration the actions, or null to use the scenario's own
     * @throws InvalidInputException if the faults or actions are invalid for the scenario
     */
    static Scenario scenario(JsonNode scenario, FaultPlan faults, @Nullable JsonNode administration) {
        ScenarioTree tree = ScenarioTree.ofStored(scenario);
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
