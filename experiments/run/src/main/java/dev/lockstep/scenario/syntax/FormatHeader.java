package dev.lockstep.scenario.syntax;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The fields with which a file declares its format. This class is not in the {@code store} package, which depends on
 * scenarios, because a scenario can include parts of measured files.
 *
 * @param name the value of the field {@code format}
 * @param version the newest supported version
 */
@Internal
public record FormatHeader(String name, int version) {

    /** A cost model from {@code calibrate}. */
    public static final FormatHeader COSTS = new FormatHeader("lockstep-costs", 1);

    /** The GC pauses from {@code real --out}. */
    public static final FormatHeader PAUSES = new FormatHeader("lockstep-pauses", 1);

    /** The result from {@code real --out} and {@code predict --out}. */
    public static final FormatHeader REAL = new FormatHeader("lockstep-real", 1);

    /** Returns the fields of {@code content} after this header. */
    public ObjectNode prependTo(Object content, String lockstepVersion) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("format", name)
                .put("formatVersion", version)
                .put("lockstepVersion", lockstepVersion)
                .setAll((ObjectNode) LockstepMapper.json().toTree(content));
    }

    /**
     * Validates and removes the header of a file. The header is optional, because the file may be handwritten or
     * predate headers.
     *
     * @param fileName the name of the file in error messages
     * @throws InvalidInputException if the file declares another format or a newer version
     */
    public JsonNode removeFrom(String fileName, JsonNode tree) {
        if (tree instanceof ObjectNode fields && fields.has("format")) {
            require(fileName, fields, "this release");
            fields.remove(List.of("format", "formatVersion", "lockstepVersion"));
        }
        return tree;
    }

    /**
     * Validates the header of a file.
     *
     * @param reader the name of the running release in error messages
     * @throws InvalidInputException if the header is missing, or declares another format or a newer version
     */
    public void require(String fileName, JsonNode tree, String reader) {
        String found = JsonNodes.text(tree.path("format"));
        if (!found.equals(name)) {
            throw new InvalidInputException(fileName + " must be a " + name + ", but "
                    + (found.isEmpty() ? "declares no format" : "is a " + found));
        }
        int foundVersion = tree.path("formatVersion").asInt(0);
        if (foundVersion > version) {
            throw new InvalidInputException(fileName + " has formatVersion=" + foundVersion + ", written by lockstep "
                    + JsonNodes.text(tree.path("lockstepVersion")) + "; " + reader + " supports versions up to "
                    + version);
        }
        if (tree.path("formatVersion").isInt() && foundVersion < 1) {
            throw new InvalidInputException(
                    fileName + " is a corrupted " + name + ": formatVersion=" + foundVersion + " must be at least 1");
        }
    }
}
