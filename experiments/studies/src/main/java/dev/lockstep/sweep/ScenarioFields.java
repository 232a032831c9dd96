package dev.lockstep.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import java.util.ArrayList;
import java.util.List;

/** The fields of a scenario and of its experiment by their paths, those that nobody has set included. */
record ScenarioFields(JsonNode tree) {

    /** The field of a path, such as {@code faults.0.crash.at}; a missing node if there is none. */
    JsonNode find(String path) {
        JsonNode node = tree;
        for (String step : path.split("\\.", -1)) {
            node = child(node, step);
        }
        return node;
    }

    /** The field as it is written. */
    String value(String path) {
        JsonNode node = find(path);
        return node.isTextual() ? node.textValue() : node.toString();
    }

    /**
     * Checks that there is a field.
     *
     * @param asker who names it, for the message
     * @throws InvalidInputException with the names that there are
     */
    void requireField(String asker, String path) {
        JsonNode node = tree;
        for (String step : path.split("\\.", -1)) {
            JsonNode next = child(node, step);
            if (next.isMissingNode()) {
                List<String> known = new ArrayList<>();
                node.fieldNames().forEachRemaining(known::add);
                throw new InvalidInputException(asker + " names " + path + ", which is not a scenario field: "
                        + (known.isEmpty() ? step + " does not exist in " + node : Suggestions.unknown(step, known)));
            }
            node = next;
        }
    }

    private static JsonNode child(JsonNode node, String step) {
        return node.isArray() && step.matches("\\d{1,9}") ? node.path(Integer.parseInt(step)) : node.path(step);
    }
}
