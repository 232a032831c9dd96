package dev.lockstep.zoo;

import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A scenario in which mutants are looked for.
 *
 * @param scenario its name in the catalogue
 * @param set what is changed in it, as by {@code --set}
 */
record Habitat(String scenario, List<String> set) {

    /** Copies the list. */
    Habitat {
        set = List.copyOf(set);
    }

    /** The scenario, as text that means the same to each mutant. */
    JsonNode tree() {
        Scenario known = Catalog.named(scenario)
                .orElseThrow(() -> new IllegalArgumentException("scenario=" + scenario + " must be in the catalogue"))
                .scenario();
        return ScenarioTree.of(known).with(set).toJson();
    }
}
