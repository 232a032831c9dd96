package dev.lockstep.bottleneck;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.lockstep.data.DurationText;
import java.util.Map;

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
                                ? DoubleNode.valueOf(factor * field.getValue().doubleValue())
                                : times(field.getValue(), factor));
            }
            return scaled;
        } else if (part instanceof ArrayNode list) {
            ArrayNode scaled = JsonNodeFactory.instance.arrayNode();
            list.forEach(item -> scaled.add(times(item, factor)));
            return scaled;
        }
        return part.isTextual() ? TextNode.valueOf(scaled(part.textValue(), factor)) : part;
    }

    private static String scaled(String text, double factor) {
        try {
            return DurationText.formatNanos(Math.round(factor * DurationText.parseNanos(text)));
        } catch (IllegalArgumentException noDuration) {
            return text;
        }
    }
}
