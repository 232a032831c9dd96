package dev.lockstep.preset;

import com.google.common.collect.Iterables;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.RelativeFiles;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads the files that {@code settings} can name. */
public final class SettingsFiles {

    private SettingsFiles() {}

    /**
     * Returns the scenario with the contents of each file instead of its name, or the same object if it names none.
     *
     * @param document the scenario file, next to which files are also searched; may be null
     */
    public static ObjectNode embed(ObjectNode scenario, @Nullable Path document) {
        if (!Iterables.any(owners(scenario), SettingsFiles::namesFile)) {
            return scenario;
        }
        ObjectNode copy = scenario.deepCopy();
        for (JsonNode owner : owners(copy)) {
            if (namesFile(owner)) {
                String text =
                        RelativeFiles.read(Presets.SETTINGS, JsonNodes.text(owner.path(Presets.SETTINGS)), document);
                ((ObjectNode) owner).put(Presets.SETTINGS, text + "\n");
            }
        }
        return copy;
    }

    static Iterable<JsonNode> owners(JsonNode scenario) {
        return Iterables.concat(List.of(scenario), scenario.path("overrides"));
    }

    /** A file name is one line without an assignment or a flag. */
    static boolean namesFile(JsonNode owner) {
        JsonNode settings = owner.path(Presets.SETTINGS);
        return settings.isString() && !JsonNodes.text(settings).matches("(?s)|-.*|.*([=\\r\\n{]|: |\\s-+\\w).*");
    }

    /** Parses settings in YAML or JSON. */
    @SuppressWarnings("UnusedException") // its message may contain a secret
    static JsonNode parse(String text) {
        try {
            JsonNode tree = LockstepMapper.yaml().readTree(text);
            if (tree.isContainer()) {
                return tree;
            }
        } catch (InvalidInputException e) {
            // these reasons repeat a value, which may be a secret
            String reason = String.valueOf(e.getMessage())
                    .replaceFirst("(?s)(alias \\*|the tag |Unrecognized token ).*", "the value must be in quotes");
            throw new InvalidInputException("settings must be valid YAML or JSON: " + reason);
        }
        throw new InvalidInputException("settings must be an object of names and values, in YAML or JSON");
    }
}
