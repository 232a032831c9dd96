package dev.lockstep.cli.shared;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The {@code --set} mixin, which overrides scenario fields. */
@Internal
public final class SetOption {

    @Option(
            names = "--set",
            paramLabel = "PATH=VALUE",
            description = "Override a scenario field, such as nodes=7. Repeatable.")
    private List<String> assignments = new ArrayList<>();

    /** Returns the overrides as typed. */
    public List<String> assignments() {
        return List.copyOf(assignments);
    }

    /** Resolves a scenario name or file and applies the overrides. */
    public Scenario changed(String scenario) {
        return ScenarioSource.changed(ScenarioSource.find(scenario), assignments);
    }

    /** Like {@link #changed(String)}, but also makes the file's seed the default for {@code --seed}. */
    public Scenario changed(String scenario, SeedOption seed) {
        CatalogEntry entry = ScenarioSource.find(scenario);
        Scenario changed = ScenarioSource.changed(entry, assignments);
        seed.defaultFrom(entry);
        return changed;
    }
}
