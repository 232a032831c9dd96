package dev.lockstep.cli;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The option of commands that change a few fields of a scenario before they run it. */
@Internal
public final class SetOption {

    @Option(
            names = "--set",
            paramLabel = "PATH=VALUE",
            description = "Override a scenario field, such as nodes=7. Repeatable.")
    private List<String> assignments = new ArrayList<>();

    /** The changes as they were typed. */
    public List<String> assignments() {
        return List.copyOf(assignments);
    }

    /** The scenario of this name or file, with the changes. */
    public Scenario changed(String scenario) {
        return ScenarioSource.changed(ScenarioSource.find(scenario), assignments);
    }

    /** As {@link #changed(String)}, and makes the seed of a file the default of the option. */
    public Scenario changed(String scenario, SeedOption seed) {
        CatalogEntry entry = ScenarioSource.find(scenario);
        Scenario changed = ScenarioSource.changed(entry, assignments);
        seed.defaultFrom(entry);
        return changed;
    }
}
