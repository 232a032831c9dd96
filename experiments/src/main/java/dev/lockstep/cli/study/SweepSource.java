package dev.lockstep.cli.study;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.cli.ScenarioSource;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.ScenarioTree;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * What the first word behind {@code lockstep sweep} stands for.
 *
 * @param name the scenario as the command line has it
 * @param tree the scenario
 * @param experiment who runs it if parameters of its own are varied; null for a scenario within the file of a sweep
 * @param file what else the file of a sweep says; null if it is a scenario
 */
record SweepSource(
        String name,
        ScenarioTree tree,
        @Nullable CatalogEntry experiment,
        @Nullable SweepFile file) {

    /**
     * Finds the scenario of a name, or out of the file of a scenario or a sweep.
     *
     * @throws InvalidInputException if there is none, or it cannot be read
     */
    static SweepSource find(String nameOrFile) {
        CatalogEntry entry = ScenarioSource.find(nameOrFile);
        ScenarioTree tree = ScenarioSource.tree(entry);
        JsonNode fields = tree.toJson();
        if (!SweepFile.isSweep(fields)) {
            return new SweepSource(nameOrFile, tree, entry, null);
        }
        Path path = Path.of(nameOrFile);
        SweepFile file = SweepFile.read(path, fields);
        if (!file.scenario().isTextual()) {
            return new SweepSource(nameOrFile, ScenarioTree.of(file.scenario()).readFrom(path), null, file);
        }
        String scenario = file.scenario().textValue();
        Path beside = path.resolveSibling(scenario);
        String found = Files.isRegularFile(beside) ? beside.toString() : scenario;
        CatalogEntry named = ScenarioSource.find(found);
        return new SweepSource(found, ScenarioSource.tree(named), named, file);
    }
}
