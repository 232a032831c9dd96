package dev.lockstep.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.ProjectPaths;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The document that stores a baseline: its fields, and the suite file from which it was saved.
 *
 * @param suite null for the standard suite, and for baselines from Java or of format 5 or lower
 */
@Internal
public record SavedBaseline(Baseline baseline, @Nullable SuiteOrigin suite) {

    private static final String SUITE = "suite";

    /** Like {@link Baseline#read(Path)}. */
    public static SavedBaseline read(Path file) {
        return read("file=" + file, Baseline.FORMAT.readTree(file, file));
    }

    /** Like {@link Baseline#read(String, JsonNode)}. */
    public static SavedBaseline read(String place, JsonNode tree) {
        JsonNode fields = tree.deepCopy();
        JsonNode origin = fields instanceof ObjectNode object ? object.remove(SUITE) : null;
        Baseline baseline = Baseline.FORMAT.bind(place, fields, Baseline.class);
        try {
            return new SavedBaseline(
                    baseline, origin == null ? null : LockstepMapper.json().bind(origin, SuiteOrigin.class));
        } catch (InvalidInputException e) {
            throw new InvalidInputException(place + " has a corrupted " + SUITE + ": " + e.getMessage(), e);
        }
    }

    /** Writes the document to a file atomically. */
    public void write(Path file) {
        ObjectNode tree = new SavedBaseline(baseline, suite == null ? null : suite.relativeTo(file)).toJson();
        AtomicFiles.write(file, ProjectPaths.json(tree, file.resolveSibling("")));
    }

    /** Returns the document for the run database. */
    public ObjectNode toJson() {
        ObjectNode tree = (ObjectNode) LockstepMapper.json().toTree(baseline);
        return suite == null ? tree : tree.set(SUITE, LockstepMapper.json().toTree(suite));
    }
}
