package dev.lockstep.store;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.syntax.FormatHeader;
import dev.lockstep.store.migration.Migration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A versioned file format. The header of a file is validated, and its tree is migrated, before it is bound.
 *
 * @param name the value of the file's {@code format} field
 * @param version the newest supported version
 * @param migrations the steps from the trees of earlier releases to the current one, in order
 */
@Internal
public record FileFormat(String name, int version, List<Migration> migrations) {

    /**
     * Reads a file of this format.
     *
     * @throws InvalidInputException if the file is unreadable, truncated, in another format, or of a newer version
     */
    public <T extends Record> T read(Path file, Class<T> type) {
        return read(file, file, type);
    }

    /** Reads a file as if it were at another location, so that shards from several checkouts name the same classes. */
    public <T extends Record> T read(Path file, Path location, Class<T> type) {
        return bind("file=" + file, readTree(file, location), type);
    }

    /** Like {@link #read(Path, Path, Class)}, without migrating and binding the content. */
    public JsonNode readTree(Path file, Path location) {
        String text = AtomicFiles.read(file);
        JsonNode tree;
        try {
            tree = LockstepMapper.json().readTree(text);
        } catch (InvalidInputException e) {
            throw new InvalidInputException(
                    "file=" + file + " must be a " + name + ", but is truncated or not valid JSON: " + e.getMessage(),
                    e);
        }
        requireKnown(file, tree);
        ProjectPaths.resolve(tree, location);
        return tree;
    }

    /**
     * Migrates a copy of a JSON tree of this format, and binds it to a record.
     *
     * @param place the source of the tree as {@code name=value}, for error messages
     * @throws InvalidInputException if the tree is in another format, corrupted, or of a newer version
     */
    public <T extends Record> T bind(String place, JsonNode tree, Class<T> type) {
        requireKnown(place, tree);
        try {
            ObjectNode current = tree.deepCopy().asObject();
            migrations.forEach(migration -> migration.applyTo(current));
            return LockstepMapper.json().bind(current, type);
        } catch (InvalidInputException e) {
            throw new InvalidInputException(place + " is a corrupted " + name + ": " + e.getMessage(), e);
        }
    }

    /** Returns whether a file has the {@code format} field of this format, at any position: editors may reorder fields. */
    public boolean isFormatOf(Path file) {
        return Files.isRegularFile(file)
                && Pattern.compile("\"format\"\\s*:\\s*\"" + name + "\"")
                        .matcher(AtomicFiles.read(file))
                        .find();
    }

    /**
     * Validates the format header of a JSON tree.
     *
     * @param file the source of the tree, for error messages
     * @throws InvalidInputException if the tree is in another format or of a newer version
     */
    public void requireKnown(Path file, JsonNode tree) {
        requireKnown("file=" + file, tree);
    }

    private void requireKnown(String place, JsonNode tree) {
        new FormatHeader(name, version).require(place, tree, "this release, " + LockstepVersion.current() + ",");
    }
}
