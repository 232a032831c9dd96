package dev.lockstep.scenario.syntax;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Helpers for binding trees of fields to records, with errors that name the full path of a field. */
public final class JsonTrees {

    private static final Pattern STARTS_WITH_FIELD = Pattern.compile("\\w+(=|\\.|\\[| is missing).*");

    private JsonTrees() {}

    /** Binds a tree over the defaults of a record. Error messages prefix the field with {@code name}. */
    public static <T extends Record> T bindUnder(String name, T defaults, JsonNode tree) {
        try {
            return LockstepMapper.json().bindOver(defaults, tree);
        } catch (InvalidInputException e) {
            throw errorUnder(name, e);
        }
    }

    /** Binds the field {@code options} over a protocol's defaults. */
    public static Record bindOptions(Record defaults, JsonNode options) {
        if (options.isMissingNode() || options.isNull()) {
            return defaults;
        }
        if (!options.isObject()) {
            throw new InvalidInputException("options=" + options + " must be an object with the protocol's options");
        }
        return bindUnder(FieldPaths.OPTIONS, defaults, options);
    }

    /** Returns the value at a path of field names and list indexes, or a missing node. */
    public static JsonNode at(JsonNode root, List<String> path) {
        return root.at("/" + String.join("/", path));
    }

    /**
     * Returns an error whose message is prefixed with a path. If the message begins with a field, that field continues
     * the path.
     */
    static InvalidInputException errorUnder(String path, IllegalArgumentException error) {
        String message = String.valueOf(error.getMessage());
        String separator = STARTS_WITH_FIELD.matcher(message).matches() ? "." : ": ";
        return new InvalidInputException(path + separator + message, error);
    }

    public static ObjectNode emptyObject() {
        return JsonNodeFactory.instance.objectNode();
    }
}
