package dev.lockstep.bottleneck;

import dev.lockstep.data.DurationText;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Scales all durations in a part of a scenario. This covers duration strings and numbers whose field name ends in
 * {@code Nanos}. It also scales distributions, since every supported family scales with its duration parameters.
 */
final class DurationScaling {

    private DurationScaling() {}

    /** Returns a copy with every duration multiplied by {@code factor}. */
    static JsonNode times(JsonNode part, double factor) {
        if (part instanceof ObjectNode object) {
            ObjectNode scaled = JsonNodeFactory.instance.objectNode();
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                boolean isNanos =
                        field.getKey().endsWith("Nanos") && field.getValue().isNumber();
                scaled.set(
                        field.getKey(),
                        isNanos
                                ? DoubleNode.valueOf(factor * field.getValue().doubleValue(0))
                                : times(field.getValue(), factor));
            }
            return scaled;
        } else if (part instanceof ArrayNode list) {
            ArrayNode scaled = JsonNodeFactory.instance.arrayNode();
            list.forEach(item -> scaled.add(times(item, factor)));
            return scaled;
        }
        return part.isString() ? StringNode.valueOf(scaled(part.stringValue(null), factor)) : part;
    }

    private static String scaled(String text, double factor) {
        try {
            return DurationText.formatNanos(Math.round(factor * DurationText.parseNanos(text)));
        } catch (IllegalArgumentException noDuration) {
            return text;
        }
    }
}
