package dev.lockstep.bench;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.ProjectPaths;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The document that stores a baseline: its fields, and the suite file or scenario from which it was saved. It has neither for the
 * standard suite, and for baselines from Java or of format 5 or lower.
 */
@Internal
public record SavedBaseline(
        Baseline baseline,
        @Nullable SuiteOrigin suite,
        @Nullable ScenarioOrigin scenario) {

    private static final String SUITE = "suite";
    private static final String SCENARIO = "scenario";

    /** Like {@link Baseline#read(Path)}. */
    public static SavedBaseline read(Path file) {
        return read("file=" + file, Baseline.FORMAT.readTree(file, file));
    }

    /** Like {@link Baseline#read(String, JsonNode)}. */
    public static SavedBaseline read(String place, JsonNode tree) {
        JsonNode fields = tree.deepCopy();
        if (fields instanceof ObjectNode object) {
            object.remove(List.of(SUITE, SCENARIO));
        }
        return new SavedBaseline(
                Baseline.FORMAT.bind(place, fields, Baseline.class),
                origin(place, tree, SUITE, SuiteOrigin.class),
                origin(place, tree, SCENARIO, ScenarioOrigin.class));
    }

    private static <T extends Record> @Nullable T origin(String place, JsonNode tree, String field, Class<T> type) {
        try {
            return tree.has(field) ? LockstepMapper.json().bind(tree.path(field), type) : null;
        } catch (InvalidInputException e) {
            throw new InvalidInputException(place + " has a corrupted " + field + ": " + e.getMessage(), e);
        }
    }

    /** Rejects a file that has other content than a baseline, such as a scenario or a capsule. */
    public static void requireReplaceable(Path file) {
        if (Files.isRegularFile(file) && file.toFile().length() > 0 && !Baseline.FORMAT.isFormatOf(file)) {
            throw new InvalidInputException(
                    "a baseline must not replace " + file + ", which is no baseline: choose another name");
        }
    }

    /** Writes the document to a file atomically. It replaces only a baseline. */
    public void write(Path file) {
        requireReplaceable(file);
        SavedBaseline movable = new SavedBaseline(
                baseline,
                suite == null ? null : suite.relativeTo(file),
                scenario == null ? null : scenario.relativeTo(file));
        AtomicFiles.write(file, ProjectPaths.json(movable.toJson(), file.resolveSibling("")));
    }

    /** Returns the document for the run database. */
    public ObjectNode toJson() {
        ObjectNode tree = (ObjectNode) LockstepMapper.json().toTree(baseline);
        if (suite != null) {
            tree.set(SUITE, LockstepMapper.json().toTree(suite));
        }
        if (scenario != null) {
            tree.set(SCENARIO, LockstepMapper.json().toTree(scenario));
        }
        return tree;
    }
}
