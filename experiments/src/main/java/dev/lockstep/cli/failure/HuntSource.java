package dev.lockstep.cli.failure;

import dev.lockstep.cli.ScenarioSource;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.StartingPoint;
import dev.lockstep.explore.StrategyName;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What {@code lockstep explore} begins with: a scenario, and what of it the user has said. */
record HuntSource(Scenario scenario, Pins pins) {

    /** The scenario of a protocol's name, of an experiment or in a file, with some fields changed. */
    static HuntSource find(String name, List<String> assignments, StrategyName strategy) {
        Optional<Protocol<?>> protocol = Protocols.all().stream()
                .filter(known -> Suggestions.isSameName(known.name(), name))
                .findFirst();
        if (protocol.isPresent() && Catalog.named(name).isEmpty()) {
            String known = protocol.get().name();
            Scenario usual = strategy == StrategyName.EXHAUSTIVE ? StartingPoint.small(known) : StartingPoint.of(known);
            return new HuntSource(ScenarioTree.of(usual).with(assignments).bind(), new Pins(assignments));
        }
        if (Catalog.named(name).isEmpty() && !name.contains(".") && !Files.exists(Path.of(name))) {
            throw new InvalidInputException("scenario=" + name + " must be a protocol (" + Protocols.names()
                    + "), a name out of 'lockstep list', or a YAML file");
        }
        CatalogEntry entry = ScenarioSource.find(name);
        Scenario changed = ScenarioSource.changed(entry, assignments);
        boolean isFile = Catalog.named(name).isEmpty();
        return new HuntSource(
                changed,
                isFile ? Pins.ofFile(ScenarioSource.tree(entry), changed, assignments) : new Pins(assignments));
    }
}
