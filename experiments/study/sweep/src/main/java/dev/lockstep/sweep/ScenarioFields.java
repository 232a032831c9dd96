package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.scenario.ScenarioTree;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The fields of a scenario and its experiment, including defaults, accessed by path.
 *
 * @param written the scenario before its preset is expanded
 */
record ScenarioFields(JsonNode tree, ScenarioTree written) {

    /** Returns a setting of the preset, as {@link ScenarioTree#setting} does. */
    List<JsonNode> setting(String name) {
        return written.setting(name);
    }

    boolean hasSetting(String name) {
        try {
            return !setting(name).isEmpty();
        } catch (InvalidInputException e) {
            return false;
        }
    }

    /** Returns the field at a path such as {@code faults.0.crash.at}, or a missing node if there is none. */
    JsonNode find(String path) {
        JsonNode node = tree;
        for (String step : path.split("\\.", -1)) {
            node = child(node, step);
        }
        return node;
    }

    /** Returns the value of a field as text. */
    String value(String path) {
        JsonNode node = find(path);
        return node.isString() ? node.stringValue(null) : node.toString();
    }

    /**
     * Checks that a field exists.
     *
     * @param option the option that refers to the field, for the error message
     * @throws InvalidInputException if the field does not exist; the message suggests existing names
     */
    void requireField(String option, String path) {
        JsonNode node = tree;
        for (String step : path.split("\\.", -1)) {
            JsonNode next = child(node, step);
            if (next.isMissingNode()) {
                List<String> known = new ArrayList<>();
                node.propertyNames().forEach(known::add);
                throw new InvalidInputException(option + " names " + path + ", which is not a scenario field: "
                        + (known.isEmpty() ? step + " does not exist in " + node : Suggestions.unknown(step, known)));
            }
            node = next;
        }
    }

    private static JsonNode child(JsonNode node, String step) {
        return node.isArray() && step.matches("\\d{1,9}") ? node.path(Integer.parseInt(step)) : node.path(step);
    }
}
