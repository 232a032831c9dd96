package dev.lockstep.property;

import dev.lockstep.explore.Pins;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.shrink.ScenarioText;
import java.nio.file.Path;
import java.util.List;

/**
 * A user's scenario, from which runs are generated.
 *
 * @param whole the scenario
 * @param written the fields that count as set by the user
 */
record GivenSystem(ScenarioTree whole, ScenarioTree written) {

    static GivenSystem of(Path file) {
        ScenarioTree tree = ScenarioTree.read(file);
        return new GivenSystem(tree, tree);
    }

    /** A value does not show which fields were set, so its size and the fields that differ from their defaults count. */
    static GivenSystem of(Scenario scenario) {
        return new GivenSystem(
                ScenarioTree.asWritten(scenario),
                ScenarioTree.parse(ScenarioText.of(scenario)).with(size(scenario)));
    }

    static List<String> size(Scenario scenario) {
        return List.of("nodes=" + scenario.nodes(), "clients=" + scenario.clients());
    }

    Scenario scenario(List<String> assignments) {
        return whole.with(assignments).bind();
    }

    /** Returns the fields that keep their values in every run, as in {@code lockstep explore}. */
    Pins pins(List<String> assignments) {
        return Pins.ofFile(written, scenario(assignments), assignments);
    }

    boolean sets(String field) {
        return written.toJson().has(field);
    }
}
