package dev.lockstep.serve;

import com.google.common.base.Splitter;
import com.google.common.collect.Streams;
import dev.lockstep.data.JsonNodes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Finds the scenario fields that have a fixed set of values, such as enums and booleans, in the JSON Schema. */
final class FieldChoices {

    private final JsonNode schema;

    FieldChoices(JsonNode schema) {
        this.schema = schema;
    }

    /** Returns the values of each path that has a fixed set of them. An empty string stands for null. */
    Map<String, List<String>> of(String protocol, Set<String> paths) {
        List<JsonNode> roots = new ArrayList<>(List.of(schema));
        for (JsonNode conditional : schema.path("allOf")) {
            if (JsonNodes.text(conditional.at("/if/properties/protocol/const")).equals(protocol)) {
                roots.add(conditional.path("then"));
            }
        }
        Map<String, List<String>> choices = new LinkedHashMap<>();
        for (String path : paths) {
            Stream<JsonNode> types = roots.stream();
            for (String name : Splitter.on('.').split(path)) {
                types = types.map(type -> child(type, name))
                        .filter(JsonNode::isObject)
                        .flatMap(this::alternatives);
            }
            List<List<String>> values = types.map(FieldChoices::values).toList();
            if (!values.isEmpty() && values.stream().noneMatch(List::isEmpty)) {
                choices.put(
                        path, values.stream().flatMap(List::stream).distinct().toList());
            }
        }
        return choices;
    }

    private static JsonNode child(JsonNode type, String name) {
        JsonNode property = type.path("properties").path(name);
        return property.isObject() ? property : type.path(type.has("items") ? "items" : "additionalProperties");
    }

    /** Resolves references and unions. */
    private Stream<JsonNode> alternatives(JsonNode type) {
        if (type.has("$ref")) {
            return alternatives(schema.at(JsonNodes.text(type.path("$ref")).substring(1)));
        }
        JsonNode union = type.path(type.has("oneOf") ? "oneOf" : "anyOf");
        return union.isArray() && !type.has("type")
                ? Streams.stream(union).flatMap(this::alternatives)
                : Stream.of(type);
    }

    /** Returns all values of a type, or none if they cannot be listed. */
    private static List<String> values(JsonNode type) {
        if (type.has("const")) {
            return List.of(JsonNodes.text(type.path("const")));
        }
        return switch (JsonNodes.text(type.path("type"))) {
            case "boolean" -> List.of("true", "false");
            case "null" -> List.of("");
            default -> Streams.stream(type.path("enum")).map(JsonNodes::text).toList();
        };
    }
}
